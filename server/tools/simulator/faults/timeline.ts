/** Schedules the faults of a scenario: scripted, recorded and random ones. */

import type { Command, Entry, Fault, Link, TimedFault } from '../../../../protocols/model/index.js'
import { samplerOf, spanOf } from '../chance/sampling.js'
import type { Judging } from '../judging/judging.js'
import { toMicros } from '../run/time.js'
import type { FaultableWorld, OpenWorld, VisibleWorld } from '../run/world.js'
import { ChaosSource } from './chaos.js'
import { NodeChooser } from './nodeChooser.js'
import { Overlaps } from './overlaps.js'

/** The part of `Run` that a timeline uses. */
interface ScriptedWorld extends FaultableWorld, OpenWorld, VisibleWorld {
  readonly judging: Judging
}

export class Timeline {
  readonly #chooser: NodeChooser
  readonly #overlaps: Overlaps
  #cuts = 0

  constructor(readonly run: ScriptedWorld) {
    this.#chooser = new NodeChooser(run, run.random('timeline'))
    this.#overlaps = new Overlaps(run)
  }

  start(): void {
    const { run } = this
    const { setting } = run
    for (const [index, fault] of setting.recorded.entries()) this.add(fault, index)
    for (const [index, entry] of setting.entries.entries()) this.#await(entry, index)
    if (setting.options.chaos) new ChaosSource(run, setting.options.chaos, this.#overlaps).start()
  }

  /** Schedules a recorded fault. @param index its place among those of the run */
  add({ at, ...fault }: TimedFault, index: number): void {
    const act = () => this.#inflict(fault, this.run.effects.due(`recorded ${index}`))
    // Such a crash may interrupt a node's first step, which ends before any event.
    if (at === 0 && fault.fault === 'crash' && fault.afterSends !== undefined) act()
    else this.run.later(toMicros(at), act)
  }

  #await(entry: Entry, index: number): void {
    const { run } = this
    const { moment } = entry
    const act = () => this.#do(entry, run.effects.due(`entry ${index}`))
    switch (moment.kind) {
      case 'at':
        run.later(toMicros(moment.time), act)
        return
      case 'every': {
        const period = samplerOf(moment.period)
        const next = (from: number) => {
          const time = from + Math.max(1, toMicros(period(this.#chooser.random)))
          if (time > toMicros(moment.until)) return
          run.later(time, () => {
            act()
            next(time)
          })
        }
        if (spanOf(moment.period)?.most !== 0) next(toMicros(moment.from))
        return
      }
      case 'when': {
        const wanted = run.setting.triggers.get(entry)
        let was = false
        let left = moment.times
        run.judging.watch((condition, holds) => {
          if (condition !== wanted) return
          const rises = holds && !was
          was = holds
          if (!rises || left <= 0) return
          left--
          // Deferred, so that the fault does not strike inside the step that made the condition true.
          run.later(run.now + toMicros(moment.after), act)
        })
      }
    }
  }

  /** @param hit called when the entry has an effect */
  #do({ command, lasts }: Entry, hit: () => void): void {
    const { run } = this
    const faults = this.#faults(command)
    for (const [fault] of faults) this.#inflict(fault, hit)
    if (lasts !== undefined && faults.some(([, repair]) => repair)) {
      run.later(run.now + toMicros(samplerOf(lasts)(this.#chooser.random)), () => {
        for (const [fault, repair] of faults) if (repair) this.#overlaps.end(fault, repair)
      })
    }
  }

  #inflict(fault: Fault, hit: () => void): void {
    // A node that leaves at time 0 has started absent.
    const isNew = this.run.inflict(fault, hit) || (fault.fault === 'leave' && this.run.now === 0)
    // A queued input may still be refused.
    if (this.#overlaps.begin(fault, isNew) && fault.fault !== 'input') hit()
  }

  /** Faults of a command, each with the fault that ends it. */
  #faults(command: Command<string, never>): (readonly [Fault, Fault?])[] {
    const { nodes } = this.run.memory.model
    const id = (node: number) => nodes[node].id
    const link = (from: number, to: number): Link => [id(from), id(to)]
    const everybody = nodes.map((_, node) => node)
    const choose = (who: Who) => this.#chooser.nodes(who)
    const chooseOrAll = (who: Who | undefined) => (who === undefined ? everybody : choose(who))
    const linksOf = (from: readonly number[], to: readonly number[]) =>
      from.flatMap((a) => to.flatMap((b) => (a === b ? [] : [link(a, b)])))
    switch (command.kind) {
      case 'restart':
        return chooseOrAll(command.who).map((node) => [{ fault: 'restart', node: id(node) }])
      case 'crash':
      case 'join':
      case 'leave':
        return choose(command.who).map((node) => [
          { fault: command.kind, node: id(node) },
          { fault: repairs[command.kind], node: id(node) },
        ])
      case 'partition': {
        const named = groupsOf(command.groups).map((group) => group.map(choose))
        const merged = named.map((group) => [...new Set(group.flat())])
        // If `partition('seoul', 'dublin')` leaves nobody to be cut off from, each name is a side.
        const isSides = !command.groups.some(Array.isArray) && merged[0].length === nodes.length
        const groups = isSides ? named[0] : merged
        const rest = everybody.filter((node) => !groups.some((group) => group.includes(node)))
        return this.#cut(separated([...groups, rest]).map(([from, to]) => link(from, to)))
      }
      case 'cut': {
        const to = chooseOrAll(command.to)
        return this.#cut(linksOf(choose(command.from), to))
      }
      case 'heal':
        return [[{ fault: 'heal' }]]
      case 'slow':
        return choose(command.who).map((node) => [
          { fault: 'slow', node: id(node), factor: command.factor, timers: command.timers },
          { fault: 'slow', node: id(node), factor: 1, timers: command.timers },
        ])
      case 'clockJump': {
        const by = samplerOf(command.by)
        return choose(command.who).map((node) => [{ fault: 'clockJump', node: id(node), by: by(this.#chooser.random) }])
      }
      case 'input':
        return choose(command.who).map((node) => [{ fault: 'input', node: id(node), event: command.event }])
      case 'poison': {
        const links = linksOf(chooseOrAll(command.from), chooseOrAll(command.to))
        const name = `toxic ${++this.#cuts}`
        const poison: Fault = { fault: 'poison', id: name, links, toxic: command.toxic }
        return [[poison, { fault: 'cure', id: name }]]
      }
    }
  }

  #cut(links: readonly Link[]): (readonly [Fault, Fault])[] {
    if (links.length === 0) return []
    const cut = { fault: 'cut', id: `cut ${++this.#cuts}`, links } as const
    return [[cut, { fault: 'mend', id: cut.id }]]
  }
}

const repairs = { crash: 'restart', join: 'leave', leave: 'join' } as const

type Who = Parameters<NodeChooser['nodes']>[0]

/** A single group may be written without brackets. */
function groupsOf(groups: readonly unknown[]): (readonly Who[])[] {
  return groups.some((group) => Array.isArray(group))
    ? groups.map((group) => (Array.isArray(group) ? group : [group]) as readonly Who[])
    : [groups as readonly Who[]]
}

/** Pairs of nodes that are in no common group. */
function separated(groups: readonly (readonly number[])[]): (readonly [number, number])[] {
  const sets = groups.map((group) => new Set(group))
  const isTogether = (a: number, b: number) => sets.some((set) => set.has(a) && set.has(b))
  // Each node counts in its first group only, so that no pair comes twice.
  const parts = groups.map((group, index) => group.filter((node) => sets.findIndex((set) => set.has(node)) === index))
  return parts.flatMap((a) =>
    parts.flatMap((b) =>
      a === b ? [] : a.flatMap((x) => b.flatMap((y) => (isTogether(x, y) ? [] : [[x, y] as const]))),
    ),
  )
}
