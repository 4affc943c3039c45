/** Compares how the product runs a machine and its actors with the judge. */
import { type AnyStateMachine, createMachine } from 'xstate'
import { attempt, type Difference, Found, Holding } from '../holding.js'
import { made } from '../term.js'
import { bodies, Judge } from './judge.js'
import { type Moment, Tables, type Way } from './ours.js'
import { type Portrait, portraitOf } from './portrait.js'
import { eventTypes, type Family } from './randomFamily.js'
import * as words from './words.js'

const leaves = { ...bodies, reducer: words.reducer }

const idle = createMachine({ id: 'kid' })

const machineOf = (configs: readonly object[]): AnyStateMachine =>
  configs.reduceRight<AnyStateMachine>((kid, config) => {
    const actors = { ...leaves, kid }
    const full = { id: 'kid', options: { maxIterations: 40 }, ...(made(config, { ...words, ...actors }) as object) }
    return createMachine(full as never, { actors } as never) as never
  }, idle)

/** @returns the first difference; `undefined` if there is none */
export function compareFamily({ machines, outcomes: term, walks }: Family, way: Way): Difference | undefined {
  const machine = machineOf(machines)
  const outcomes = made(term, words) as Family['outcomes']
  // All walks share the tables, so a later one uses the states and steps that an earlier one has stored.
  const tables = new Tables(machine, outcomes, machines.length, way)
  try {
    for (const choices of walks) walk(new Judge(machine, outcomes), tables, choices, new Holding(way))
    return undefined
  } catch (error) {
    if (error instanceof Found) return error.difference
    throw error
  }
}

function walk(judge: Judge, tables: Tables, choices: readonly number[], start: Holding): void {
  let holding = start
  let ours = () => [tables.start()]
  for (let taken = 0; ; taken++) {
    const scene = judge.scene()
    if (!scene) return
    const right = portraitOf(scene)
    const agreeing = agreeingWith(right, ours, holding)
    const choice = choices[taken]
    const isOver = scene.possible.length === 0 && scene.factsOf(scene.root).status !== 'active'
    if (choice === undefined || agreeing.length === 0 || isOver) return
    if (choice % 2 === 0 && right.possible.length > 0) {
      const place = (choice / 2) % right.possible.length
      const what = right.possible[place]
      holding = holding.next({ what })
      // Two timers may look alike and differ in what `cancel` finds. One of them must do what the judge's does.
      ours = () =>
        anyOf(
          agreeing.flatMap(({ local, portrait }) =>
            portrait.possible.flatMap((each, timer) => (each === what ? [() => tables.fire(local, timer)] : [])),
          ),
        )
      judge.let(place)
    } else {
      const event = { type: eventTypes[choice % eventTypes.length] }
      holding = holding.next(event)
      ours = () => agreeing.map(({ local }) => tables.give(local, event))
      judge.give(tables.way === 'step' ? ({ ...event, from: 'p1' } as never) : event)
    }
  }
}

/** The results of the steps that do not fail. If all fail, the first one throws its error. */
function anyOf(steps: readonly (() => Moment)[]): Moment[] {
  const moments = steps.flatMap((step) => attempt(step)[0] ?? [])
  return moments.length > 0 ? moments : steps.map((step) => step())
}

/** The moments of the product that equal the judge's. There must be one. */
function agreeingWith(right: Portrait, ours: () => readonly Moment[], holding: Holding): readonly Moment[] {
  const [moments, error] = attempt(ours)
  // A search tries all inputs of a state at once, and another one may never end.
  if (holding.way === 'search' && String(error).includes('it does not stop')) return []
  if (!moments) return holding.fail('error', undefined, error)
  const textOf = ({ possible, ...rest }: Portrait) => ({ ...rest, possible: possible.toSorted().join('\n    ') })
  const judge = textOf(right)
  const differing = ({ portrait }: Moment) => {
    const own = textOf(portrait)
    const part = (['tree', 'sent', 'observed', 'possible'] as const).find((key) => own[key] !== judge[key])
    return part && ([part, judge[part], own[part]] as const)
  }
  const agreeing = new Map(moments.filter((each) => !differing(each)).map((each) => [each.local, each]))
  return agreeing.size > 0 ? [...agreeing.values()] : holding.fail(...differing(moments[0])!)
}
