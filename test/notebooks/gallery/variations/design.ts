/** A design of a lesson, its three variations, and what a check says of each. */
import assert from 'node:assert/strict'
import { type CheckOptions, check, type Protocol } from '../../../../server/api.js'
import type { Lesson } from '../lessons/lesson.js'

/**
 * - `holds`: in all states. `limit`: nothing is violated in the states that the limit allows.
 * - `declared`: the lesson's own check has this fault, and `results` pins its verdict.
 * - `no duplicates`: a protocol with `connections` or `capacity` cannot declare any.
 * - `fixed size`: no role scales.
 * - a list: the properties that are violated.
 */
export type Outcome = 'holds' | 'limit' | 'declared' | 'no duplicates' | 'fixed size' | readonly string[]

/** The role that gets two more nodes, or an expression for the larger protocol, or why no role scales. */
export type Size = string | { readonly larger: string } | { readonly fixed: string }

export interface Design {
  /** An expression with the names of the notebook. */
  readonly protocol: string
  readonly size: Size
  readonly isRight: boolean
  /** Default: all properties. */
  readonly only?: readonly string[]
  /** Whether the bug lies too deep for a quick breadth-first search. */
  readonly needsHunt?: boolean
  /** The limit, for a protocol whose states are costly. */
  readonly states?: number
}

export const variations = ['one lost message', 'one duplicate', 'two more nodes'] as const
export type Variation = (typeof variations)[number]

const limits = { right: 4000, wrong: 50_000 }

/** @returns a function that checks one variation */
export async function checkerOf(lesson: Lesson, design: Design): Promise<(variation: Variation) => Promise<Outcome>> {
  const { protocol, size, isRight, only, needsHunt, states = limits[isRight ? 'right' : 'wrong'] } = design
  const base = await lesson.run<Protocol>(protocol)
  const options: CheckOptions = { states, threads: 1, ...(only && { only }) }
  const search: CheckOptions = { ...options, ...(needsHunt && { order: 'hunt' }) }
  let hint: CheckOptions | undefined
  return async (variation) => {
    if (variation === 'two more nodes') {
      if (typeof size === 'string') return judge(grown(base, size), search)
      return 'larger' in size ? judge(await lesson.run<Protocol>(size.larger), search) : 'fixed size'
    }
    if (variation === 'one duplicate' && (base.network?.connections || base.capacity)) return 'no duplicates'
    const faulty = variation === 'one lost message' ? withLoss(base) : withDuplicate(base)
    if (!faulty) return 'declared'
    hint ??= isRight ? {} : await alongCounterexample(base, search)
    return judge(faulty, { ...options, ...hint })
  }
}

async function judge(protocol: Protocol, options: CheckOptions): Promise<Outcome> {
  const { properties, limits, verdict } = await check(protocol, options)
  const violated = Object.keys(properties).filter((name) => properties[name].verdict === 'violated')
  if (violated.length > 0) return violated
  if (verdict === 'holds') return 'holds'
  assert.deepEqual(
    limits.map(({ limit }) => limit),
    ['states'],
  )
  return 'limit'
}

/** A fault multiplies the states before a bug, so the search for it begins with the steps of the lesson's trace. */
async function alongCounterexample(protocol: Protocol, options: CheckOptions): Promise<CheckOptions> {
  const [{ trace }] = Object.values((await check(protocol, options)).properties)
  return { from: trace ?? assert.fail(`${protocol.name} is not wrong.`) }
}

const once = { max: 1 }

const allows = (budget?: 'unbounded' | { readonly max: number }): boolean =>
  budget === 'unbounded' || (budget?.max ?? 0) > 0

/** A connection loses a message by breaking. */
function withLoss(base: Protocol): Protocol | undefined {
  if (base.network?.connections) return base.with({ network: { connections: { breaks: once } } })
  return allows(base.network?.loss) ? undefined : base.with({ network: { loss: once } })
}

const withDuplicate = (base: Protocol): Protocol | undefined =>
  allows(base.network?.duplication) ? undefined : base.with({ network: { duplication: once } })

const grown = (base: Protocol, role: string): Protocol =>
  base.with({ nodes: { [role]: { count: (base.nodes[role].count ?? 1) + 2 } } })
