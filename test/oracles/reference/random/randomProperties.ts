/** Random properties of every kind, and the conditions that they are made of. */
import * as fc from 'fast-check'
import type { AnyStateMachine } from 'xstate'
import { register } from '../../../../protocols/library/index.js'
import type {
  Action,
  Fairness,
  FairnessLevel,
  IsolationLevel,
  NodeView,
  Property,
  PropertyKinds,
  WeakPromise,
} from '../../../../protocols/model/index.js'
import type { AnyView } from '../view.js'
import { inputTypes, messageTypes, type RandomContext } from './randomActions.js'
import { sometimes } from './randomMachine.js'
import { type MonitorSpec, monitorOf, monitorSpec } from './randomMonitor.js'
import { type RefinementSpec, refinementOf, refinementSpec } from './randomRefinement.js'

/** A condition on a global state. */
export type Claim =
  | {
      readonly claim: 'n' | 'inFlight' | 'collected' | 'ofType'
      readonly atMost: number
    }
  | { readonly claim: 'place'; readonly state: 's0' | 's1' | 's2' }
  | { readonly claim: 'tagged' | 'up' | 'active' | 'last' }

/** A condition on a transition. */
type StepClaim =
  | { readonly step: 'is not'; readonly type: Action['type'] }
  | { readonly step: 'n grows' | 'sends at most one' | 'the node stays up' }

/**
 * Kinds of properties that random protocols have. The others have references of their own: `causally` forbids faults
 * that random protocols have, and the weaker promises are compared with all orders of random histories.
 */
type Kind = Exclude<Property<AnyView>['kind'], 'causally' | 'eventuallyConsistent' | WeakPromise | IsolationLevel>

export interface PropertySpec {
  readonly kind: Kind
  readonly claim: Claim
  readonly other: Claim
  readonly step: StepClaim
  readonly monitor: MonitorSpec
  readonly refinement: RefinementSpec
  /** Fairness for this property only. */
  readonly own: Fairness | undefined
}

/** Relative frequency of each kind of property. */
const shares: Record<Kind, number> = {
  always: 1,
  step: 1,
  reachable: 1,
  noDeadlock: 1,
  quiescent: 1,
  noUnhandledError: 1,
  monitor: 2,
  eventually: 1,
  leadsTo: 1,
  infinitelyOften: 1,
  stabilizes: 1,
  settles: 1,
  converges: 1,
  // The test of traps puts this kind in the place of the drawn ones.
  alwaysPossible: 0,
  // The test of dead ends has a reference of its own, with machines of more shapes.
  noDeadEnd: 0,
  noUnreachableState: 0,
  refines: 1,
  linearizable: 2,
}
const drawnKinds = Object.entries(shares).flatMap(([kind, share]) => new Array<Kind>(share).fill(kind as Kind))

export const anyClaim: fc.Arbitrary<Claim> = fc.oneof(
  fc.record({
    claim: fc.constantFrom('n' as const, 'inFlight' as const, 'collected' as const, 'ofType' as const),
    atMost: fc.nat(3),
  }),
  fc.record({
    claim: fc.constant('place' as const),
    state: fc.constantFrom('s0' as const, 's1' as const, 's2' as const),
  }),
  fc.record({
    claim: fc.constantFrom('tagged' as const, 'up' as const, 'active' as const, 'last' as const),
  }),
)

const stepClaim: fc.Arbitrary<StepClaim> = fc.oneof(
  fc.record({
    step: fc.constant('is not' as const),
    type: fc.constantFrom<Action['type']>(
      'duplicate',
      'lose',
      'timer',
      'input',
      'restart',
      'heal',
      'partition',
      'tick',
    ),
  }),
  fc.record({
    step: fc.constantFrom('n grows' as const, 'sends at most one' as const, 'the node stays up' as const),
  }),
)

const fairnessLevel = fc.constantFrom<FairnessLevel>('weak', 'weak', 'strong', 'strong', 'none')

export const fairness = fc
  .record(
    {
      deliveries: fc.oneof(fairnessLevel, fc.record({ [messageTypes[0]!]: fairnessLevel })),
      timers: fairnessLevel,
      inputs: fc.oneof(fairnessLevel, fc.record({ [inputTypes[0]!]: fairnessLevel })),
      restarts: fairnessLevel,
      heals: fairnessLevel,
    },
    { requiredKeys: [] },
  )
  .map(withChance) as fc.Arbitrary<Fairness>

/** It borrows the level of restarts, so that the same seeds give the same protocols apart from it. */
function withChance(levels: { readonly restarts?: FairnessLevel }): Fairness {
  const { restarts } = levels
  return restarts === undefined || restarts === 'weak'
    ? levels
    : { ...levels, chance: restarts === 'strong' ? 'fair' : 'none' }
}

/** The option of an input that is fair by itself. It borrows the level of heals, which few protocols have. */
export const fairByItself = ({ heals }: Fairness): { fairness?: 'weak' | 'strong' } =>
  heals === 'weak' || heals === 'strong' ? { fairness: heals } : {}

export const propertySpec: fc.Arbitrary<PropertySpec> = fc.record({
  kind: fc.constantFrom(...drawnKinds),
  claim: anyClaim,
  other: anyClaim,
  step: stepClaim,
  monitor: monitorSpec,
  refinement: refinementSpec,
  own: sometimes(20, fairness),
})

/** The kinds that `forEach` takes, except `step` and `converges`, which ask nothing of the claims. */
export const kindsOfForEach: readonly string[] = [
  ...['always', 'quiescent', 'alwaysPossible'],
  ...['eventually', 'leadsTo', 'infinitelyOften', 'stabilizes', 'settles'],
]

/** These kinds have no other use for `step`, so it decides whether they are demanded of both claims. */
export function propertyOf(spec: PropertySpec, kinds: PropertyKinds<AnyView>): Property<AnyView> {
  if (spec.step.step !== 'n grows' || !kindsOfForEach.includes(spec.kind)) return singleOf(spec, kinds)
  return kinds.forEach([spec, { ...spec, claim: spec.other, other: spec.claim }], (each) => singleOf(each, kinds))
}

function singleOf(
  { kind, claim, other, step, monitor, refinement, own }: PropertySpec,
  kinds: PropertyKinds<AnyView>,
): Property<AnyView> {
  const options = own && { fairness: own }
  switch (kind) {
    case 'always':
      return kinds.always((view) => holds(claim, view))
    case 'reachable':
      return kinds.reachable((view) => !holds(claim, view))
    case 'quiescent':
      return kinds.quiescent((view) => holds(claim, view))
    case 'noDeadlock':
      return kinds.noDeadlock()
    case 'noUnhandledError':
      return kinds.noUnhandledError()
    case 'step':
      return kinds.step((before, after, action) => stepHolds(step, before, after, action))
    case 'monitor':
      return kinds.monitor(monitorOf(monitor), options)
    case 'eventually':
      return kinds.eventually((view) => !holds(claim, view), options)
    case 'leadsTo':
      return kinds.leadsTo(
        (view) => !holds(claim, view),
        (view) => !holds(other, view),
        options,
      )
    case 'infinitelyOften':
      return kinds.infinitelyOften((view) => holds(claim, view), options)
    case 'noDeadEnd':
    case 'noUnreachableState':
      return kinds[kind]()
    case 'alwaysPossible':
      return kinds.alwaysPossible((view) => holds(claim, view))
    case 'stabilizes':
      return kinds.stabilizes((view) => holds(claim, view), options)
    case 'settles':
      return kinds.settles((view) => holds(claim, view) && nodesIn(view).map((node) => contextOf(node).n), options)
    case 'converges':
      return kinds.converges((view) => nodesIn(view).map((node) => contextOf(node).n), options)
    case 'linearizable':
      return kinds.linearizable(register(0))
    case 'refines':
      return kinds.refines(...refinementOf(refinement))
  }
}

type AnyNode = NodeView<AnyStateMachine>

/**
 * Reads the roles only. The checker stores the value of a predicate that does not read the messages, and this tests it.
 */
const nodesIn = (view: AnyView) =>
  ['p', 'q'].flatMap((role) => (role in view ? (view[role] as readonly AnyNode[]) : []))
const contextOf = (node: AnyNode) => node.context as RandomContext

export function holds(claim: Claim, view: AnyView): boolean {
  const nodes = nodesIn(view)
  switch (claim.claim) {
    case 'n':
      return nodes.reduce((sum, node) => sum + contextOf(node).n, 0) <= claim.atMost + 1
    case 'collected':
      return nodes.every((node) => contextOf(node).set.size + contextOf(node).map.size <= claim.atMost + 1)
    case 'inFlight':
      return view.messages.length <= claim.atMost + 2
    case 'ofType':
      return view.messages.filter(({ message }) => message.type === messageTypes[0]).length <= claim.atMost
    case 'place':
      return !nodes[0]!.matches(claim.state as never) || nodes.slice(1).every((node) => !node.matches('s1' as never))
    case 'tagged':
      return !nodes.every((node) => node.hasTag('tagged' as never))
    case 'up':
      return nodes.every((node) => node.up)
    case 'active':
      return nodes.every((node) => node.status === 'active')
    case 'last':
      return nodes.every((node) => contextOf(node).last !== 1)
  }
}

function stepHolds(claim: StepClaim, before: AnyView, after: AnyView, action: Action): boolean {
  switch (claim.step) {
    case 'is not':
      return action.type !== claim.type
    case 'n grows':
      return nodesIn(after).every((node, index) => contextOf(node).n >= contextOf(nodesIn(before)[index]!).n)
    case 'sends at most one':
      return after.messages.length <= before.messages.length + 1
    case 'the node stays up':
      return !('node' in action) || nodesIn(after).some(({ id, up }) => id === action.node && up)
  }
}
