/** Draws conditions and properties. */
import * as fc from 'fast-check'
import type { Action } from '../../../../protocols/model/index.js'
import { sometimes } from '../../reference/random/randomMachine.js'
import { monitorSpec } from '../../reference/random/randomMonitor.js'
import { fairness, kindsOfForEach } from '../../reference/random/randomProperties.js'
import { type Claim, type Kind, kinds, type PropertySpec, type Question, questions } from './properties.js'

const is = fc.constantFrom<Question>(...questions, 's0', 's1', 's2', 'marked')
const not = fc.boolean()

export const claim: fc.Arbitrary<Claim> = fc.oneof(
  {
    weight: 12,
    arbitrary: fc.record({ not, of: fc.constantFrom('some' as const, 'all' as const, 'two' as const), is }),
  },
  {
    weight: 6,
    arbitrary: fc
      .record({
        not,
        of: fc.constant('one' as const),
        first: fc.nat(5),
        second: sometimes(50, fc.nat(5)),
        is,
      })
      .map((drawn) => ({ ...drawn, asksIfFrozen: drawn.first === 5 })),
  },
  { weight: 1, arbitrary: fc.record({ not, of: fc.constant('messages' as const), most: fc.nat(2) }) },
)

export const propertySpec: fc.Arbitrary<PropertySpec> = fc
  .constantFrom(...Object.entries(kinds).flatMap(([kind, { share }]) => Array<Kind>(share).fill(kind as Kind)))
  .chain((kind) =>
    fc.record({
      kind: fc.constant(kind),
      claim,
      other: claim,
      ...(kind === 'step' && { forbidden: sometimes(30, fc.constantFrom<Action['type']>('input', 'restart', 'lose')) }),
      ...(kind === 'monitor' && { monitor: monitorSpec }),
      ...(kinds[kind].about === 'paths' && { fairness: sometimes(15, fairness) }),
    }),
  )
  .map((spec) =>
    spec.other.of === 'two' && [...kindsOfForEach, 'step', 'converges'].includes(spec.kind)
      ? { ...spec, isForEach: true }
      : spec,
  )
