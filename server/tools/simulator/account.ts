/** Compares what was declared or scripted with what the runs did, and names each part that had no effect. */
import type { Entry, Workload } from '../../../protocols/model/index.js'
import { listed, moment, number, plural } from '../../common/util/amounts.js'
import type { Tally } from './campaign/tally.js'
import type { Subject } from './record/effects.js'
import type { Setting } from './setting.js'

export class Account {
  readonly #warnings = new Set<string>()
  /** Parts of the scenario that were not due before all runs had ended early. */
  readonly #unreached: string[] = []

  constructor(
    readonly setting: Setting,
    readonly tally: Tally,
  ) {}

  get warnings(): string[] {
    const stalled = stalledClients(this.setting, this.tally)
    return [...this.#warnings, ...(stalled.length > 0 ? [loadFell(stalled)] : [])]
  }

  hasHappened(subject: Subject): boolean {
    return this.tally.effects.of(subject).hits > 0
  }

  /** The phrase for a part of the scenario; none if it had no effect. @param missed why not, if it was due */
  text(subject: Subject, text: string, missed = 'when it was due, it applied to no node or link'): string[] {
    const { effects, count, early } = this.tally
    const { due, hits, runs } = effects.of(subject)
    const isLoad = subject.startsWith('workload')
    if (hits > 0) {
      if (runs < count - early) return [`${text} (in ${number(runs)} of ${plural(count, 'run')})`]
      // The figures show what became of a workload's requests.
      return [hits < due && !isLoad ? `${text} (${number(hits)} of ${number(due)} times)` : text]
    }
    if (due === 0 && early === count) this.#unreached.push(text)
    else this.#warnings.add(`“${text}” had no effect: ${due > 0 ? missed : 'it was never due before the run ended'}.`)
    // Requests that no node took were still offered.
    return isLoad && due > 0 ? [text] : []
  }

  /** A workload with the number of clients that it really had. */
  asRun(workload: Workload): Workload {
    if (workload.kind === 'open') return workload
    const { to, clients = 0 } = workload
    const { length } = this.setting.names.filter((own) => own.includes(to))
    if (length === 0 || clients <= length) return workload
    this.#warnings.add(
      `A workload asks for ${clients} clients, but "${to}" has only ${plural(length, 'node')}. Each client is a node: raise the role's \`count\`.`,
    )
    return { ...workload, clients: length }
  }

  /** An entry without a duration that its command ignores. Also warns of places that a partition keeps together. */
  asDone(entry: Entry): Entry {
    const { command, lasts } = entry
    const { names, options } = this.setting
    if (command.kind === 'partition' && command.groups.length > 1) {
      const places = Object.keys(options.places ?? {}).filter((place) => command.groups.includes(place as never))
      if (places.length === command.groups.length && names.some((own) => !places.some((place) => own.includes(place))))
        this.#warnings.add(
          `A partition keeps ${listed(places)} together, and cuts them off from the other nodes. Put each side in its own brackets.`,
        )
    }
    if (lasts === undefined || !['restart', 'heal', 'clockJump', 'input'].includes(command.kind)) return entry
    this.#warnings.add(`\`for\` has no effect on \`${command.kind}\`. To undo the command, add another entry.`)
    return { ...entry, lasts: undefined }
  }

  /** The phrase for a timeline that is a list. */
  recorded(): string[] {
    const { recorded } = this.setting
    const idle = recorded.flatMap(({ fault, at }, index) =>
      this.hasHappened(`recorded ${index}`) ? [] : [`${fault} at ${moment(at)}`],
    )
    if (this.tally.early === this.tally.count) this.#unreached.push(...idle)
    else if (idle.length > 0) this.#warnings.add(`In the recorded timeline, ${some(idle)} had no effect.`)
    const count = recorded.length - idle.length
    return count > 0 ? [`a recorded timeline of ${plural(count, 'fault')}`] : []
  }

  /** The phrase for what the runs ended too early for. */
  unreached(): string[] {
    return this.#unreached.length > 0 ? [`ended before: ${some(this.#unreached)}`] : []
  }

  faultsLeftOut(): string[] {
    const { faults, network, membership } = this.setting.protocol
    const budgets = [
      ['crashes', faults.crash, 'crash'],
      ['partitions', faults.partition, 'cut'],
      ['Byzantine messages', faults.byzantine, 'lie'],
      ['message loss', network.loss, 'loss'],
      ['duplication', network.duplication, 'duplication'],
      ['broken connections', network.connections?.breaks, 'break'],
      ['joins', membership?.join, 'join'],
      ['leaves', membership?.leave, 'leave'],
    ] as const
    return budgets.flatMap(([text, budget, kind]) =>
      budget && (budget === 'unbounded' || budget.max !== 0) && !this.hasHappened(`fault ${kind}`) ? [text] : [],
    )
  }

  inputsLeftOut(): string[] {
    const declared = Object.entries(this.setting.protocol.inputs).flatMap(([role, inputs]) =>
      inputs.flatMap(({ event, max }) => (max === 0 ? [] : [`input ${event.type} of ${role}` as const])),
    )
    return [...new Set(declared)].filter((input) => !this.hasHappened(input))
  }
}

export const stalledClients = ({ names }: Setting, { effects }: Tally): string[] =>
  names.map(([id]) => id).filter((id) => effects.of(`stalled client ${id}`).hits > 0)

export const loadFell = (clients: readonly string[]): string =>
  `The load fell, because ${some(clients)} waited for a response until the end. Set \`patience\` in the closed workload, so that a client asks again.`

const maxNamed = 5

const some = (all: readonly string[]): string =>
  listed(all.length > maxNamed ? [...all.slice(0, maxNamed), `${number(all.length - maxNamed)} more`] : all)
