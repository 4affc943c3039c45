/** Faults in the direct steps of simulations. */

const trap = 'test/server/tools/simulator/directSteps.slow.test.ts'
const test = 'direct steps change no run of a random protocol'

/** @type {Record<string, import('../faults.mjs').Fault>} */
export const directSteps = {
  sameReceiverAgain: {
    file: 'server/engine/semantics/environment/network.ts',
    replace: 'latest?.to === to &&',
    by: 'latest &&',
    trap,
    test,
  },
  assignmentIsDropped: {
    file: 'server/engine/semantics/locals/fastPath.ts',
    replace: 'isDirect && !isAssigned &&',
    by: 'isDirect &&',
    trap,
    test,
  },
}
