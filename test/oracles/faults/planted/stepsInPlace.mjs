/** Faults in the shortcuts of a machine that changes its context in place. */

const trap = 'test/server/engine/confinement/values/changes.test.ts'
const changes = 'server/engine/confinement/values/inPlace/changes.ts'
const refusals = 'server/engine/semantics/locals/refusedInputs.ts'

/** @type {Record<string, import('../faults.mjs').Fault>} */
export const stepsInPlace = {
  changedItemIsMissed: {
    file: changes,
    replace: 'Object.is(item, before![at]) && ',
    by: '',
    trap,
    test: 'may change only two swapped items',
  },
  renamedKeyIsMissed: {
    file: changes,
    replace: 'key === before![at] && ',
    by: '',
    trap,
    test: 'may change only a key in the place of another',
  },
  guardSeesOnlySharedContext: {
    file: refusals,
    replace: 'stepper.refuses(copy, ',
    by: 'stepper.refuses(snapshot!, ',
    trap,
    test: 'tells equal objects apart',
  },
  guardSeesOnlyCopy: {
    file: refusals,
    replace: '!stepper.refuses(snapshot!, event)',
    by: 'false',
    trap,
    test: 'may have changed the context',
  },
  guardSeesOneOrder: {
    file: 'server/engine/confinement/values/orders.ts',
    replace: 'if (running.orderReads === before) return value',
    by: 'running.orderReads = before; if (value) return value',
    trap,
    test: 'sees the order in which a Set was filled',
  },
  inputSkipsEventless: {
    file: 'server/engine/semantics/machine/localStepper.ts',
    replace: '.length > 0) || hasOpenAlways(snapshot, event)',
    by: '.length > 0)',
    trap,
    test: 'may enable an eventless one',
  },
}
