import { NoProof } from '../work.js'

/** A fault in our own code. The other searches can still decide the property. */
export class WrongProof extends NoProof {}

export function demand(isTrue: boolean, fault: string): asserts isTrue {
  if (!isTrue) throw new WrongProof(`The proof is wrong: ${fault}.`)
}
