/** Adds properties that hold, but may test nothing. */
import { type Claim, questions } from './properties.js'
import type { ProtocolSpec } from './protocols.js'

/** Every other protocol gets one. Few random machines bring all their nodes, or two, to the same point. */
export function withSlip(spec: ProtocolSpec, choice: number): ProtocolSpec {
  if (choice % 2 === 1) return spec
  const claim: Claim = { not: false, of: choice % 4 ? 'all' : 'two', is: questions[(choice >> 2) % questions.length] }
  const slip = choice % 5 === 0 ? 'field' : 'premise'
  return { ...spec, properties: [...spec.properties, { kind: 'always', claim, other: claim, slip }] }
}
