/** Adds properties that hold, but may test nothing. */
import type { Rule } from './machines.js'
import { type Claim, questions } from './properties.js'
import type { ProtocolSpec } from './protocols.js'

/** Every other protocol gets one. Few random machines bring all their nodes, or two, to the same point. */
export function withSlip(spec: ProtocolSpec, choice: number): ProtocolSpec {
  if (choice % 2 === 1) return spec
  const claim: Claim = { not: false, of: choice % 4 ? 'all' : 'two', is: questions[(choice >> 2) % questions.length] }
  const slip = choice % 5 === 0 ? 'field' : 'premise'
  return { ...spec, properties: [...spec.properties, { kind: 'always', claim, other: claim, slip }] }
}

/** In every fourth protocol, the first role may rest, or poll forever without a delay. With a timing, that stops time. */
export function withTrap(spec: ProtocolSpec, choice: number): ProtocolSpec {
  if (choice % 4 !== 1) return spec
  const poll: Rule = { in: 's1', on: 'after', guard: undefined, target: 's1', actions: [] }
  const rules: Rule[] = [poll, { ...poll, in: 's0', on: 'i' }, { ...poll, in: 's0', on: 'j', target: 's2' }]
  const [first, ...others] = spec.roles
  const inputs = (['i', 'j'] as const).map((type) => ({ role: 0, type, max: first.count, when: undefined }))
  const claim: Claim = { not: true, of: 'some', is: 's1' }
  return {
    ...spec,
    roles: [{ ...first, machine: { entry: [], rules, after: 0 } }, ...others],
    inputs,
    properties: [...spec.properties, { kind: 'quiescent', claim, other: claim }],
  }
}
