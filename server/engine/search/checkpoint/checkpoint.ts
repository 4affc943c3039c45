/**
 * Saves a search to a file, so that it can resume after an interruption, a limit or a crash. Each write goes to a
 * temporary file that is then renamed, so the checkpoint is never left half-written.
 */
import fs from 'node:fs/promises'
import path from 'node:path'
import { type Protocol, ProtocolError } from '../../../../protocols/model/index.js'
import { portableDigestOf } from '../../code/digest.js'
import { kindOf } from '../../code/nodeKind.js'
import { type Incident, inTask, type OrderRead, pure, Restart, type ShortHorizon } from '../../confinement/index.js'
import { aliasingIn, haveMadeIds, isolatesBeyondTargets, prefixOf } from '../../semantics/index.js'
import type { CoreSearch } from '../assemble.js'
import { StepMismatch } from '../core/journal.js'
import { DirectExpander } from '../directExpander.js'
import { assertPreparedFor, incidentsOf, unprepared } from '../incidents.js'
import type { CheckOptions } from '../options.js'
import { optionsFor } from '../optionTable.js'
import { savesTooLittle } from '../reductions/refusal.js'
import type { Search } from '../search.js'
import { markTemporary } from '../storage/temporaryFiles.js'
import { CoreImage } from './coreImage.js'
import { ExpansionLog } from './expansionLog.js'
import { CheckMismatch, type Resumable, readContent, UnusableCheckpoint, writeContent } from './fileFormat.js'

const stateSpaceKeys = [
  'identity',
  'nodes',
  'initially',
  'network',
  'timing',
  'faults',
  'membership',
  'capacity',
  'inputs',
  'delays',
  'timers',
  'within',
  'growing',
  'properties',
] as const

/** The fields of a protocol that determine its state space and its verdicts. */
export const stateSpaceFields = (protocol: Protocol): unknown[] => [
  ...stateSpaceKeys.map((key) => unprepared(protocol)[key]),
  ...(protocol.prematureTimeouts === undefined ? [] : [protocol.prematureTimeouts]),
]

interface CheckpointHeader {
  /** See {@link checkIdentityOf}. `undefined` in files of earlier releases, as are the next two fields. */
  readonly subject?: string
  /** Digest of the protocol. A file with another digest is still accepted, but is verified more thoroughly. */
  readonly protocol?: string
  /** Whether the insertion order of Sets, Maps and objects is part of a state. */
  readonly keepsOrders?: boolean
  /** Written only by earlier releases: a build-specific hash, followed by " ordered" if `keepsOrders`. */
  readonly fingerprint?: string
  /** Rare events, such as unhandled errors, that the saved search was set up to model. Absent in older files. */
  readonly incidents?: readonly Incident[]
  /** `undefined` in files from releases that generated sequential ids and reused them too early. */
  readonly hasRealisticIds?: true
  /** See {@link storesVersion}. `undefined` in files of 0.4.0 and earlier. */
  readonly storesVersion?: number
  /** `undefined` in files of 0.6.0 and earlier, whose states have neither aliases nor holes. */
  readonly keepsAliases?: true
  /** `undefined` in files of 0.8.0 and earlier, in which a crash lost fewer messages and a partition lost none. */
  readonly losesMessages?: true
  /** `undefined` in files of 0.8.0 and earlier, where by default a node could not crash between two syncs. */
  readonly splitsAtSyncs?: true
  /** `undefined` in files of 0.9.0 and earlier, where `isolate` cut its `nodes` off only from each other. */
  readonly isolatesFromAll?: true
  /** `undefined` in files of 0.9.0 and earlier, which took more timeouts for premature. */
  readonly excusesTimeouts?: true
  readonly datesMatter?: boolean
  readonly partialOrder?: boolean
  readonly orderRead?: OrderRead
  readonly shortHorizon?: ShortHorizon
  /** Wall time of the search so far. */
  readonly seconds: number
  readonly scalars: unknown
}

const defaultIntervalSeconds = 60

/** Increment this when the library's storage machines change, so that an older checkpoint restarts the search. */
const storesVersion = 2

export class Checkpoint {
  readonly file: string
  readonly intervalSeconds: number
  /** One message per failed write or deletion. These failures do not abort the check. */
  readonly warnings = new Set<string>()
  /** Why the search tracks insertion order. Saved so that the resumed check can report it. */
  orderRead: OrderRead | undefined
  /** Why the search tracks absolute dates. Saved so that the resumed check can report it. */
  shortHorizon: ShortHorizon | undefined
  /** The semantic change, made after the file's release, that invalidates the file. If set, the search restarts. */
  outdatedBy: 'ids' | 'stores' | 'aliases' | 'losses' | 'syncs' | 'isolation' | 'timeouts' | undefined
  /** Whether the file is from a release that generated sequential ids and never reused call numbers. */
  hasNumberedIds = false
  #hasOtherStoresVersion = false
  #predatesAliases = false
  #predatesSplits = false
  readonly #searchSaver: Resumable
  readonly #identity: Required<
    Omit<CheckpointHeader, 'fingerprint' | 'orderRead' | 'shortHorizon' | 'seconds' | 'scalars'>
  >

  /** @param search must not have expanded a state yet */
  constructor(
    readonly search: Search,
    options: CheckOptions,
  ) {
    const { model, expander } = search
    const wanted = options.checkpoint!
    this.file = typeof wanted === 'string' ? wanted : wanted.file
    this.intervalSeconds = typeof wanted === 'string' ? defaultIntervalSeconds : wanted.every
    this.#searchSaver =
      expander instanceof DirectExpander ? new ExpansionLog(expander) : new CoreImage(search as CoreSearch)
    this.#identity = {
      subject: checkIdentityOf(search, options),
      protocol: portableDigestOf(stateSpaceFields(model.protocol)),
      keepsOrders: !model.values.forgotten,
      incidents: incidentsOf(model.protocol),
      hasRealisticIds: true,
      storesVersion,
      keepsAliases: true,
      losesMessages: true,
      splitsAtSyncs: true,
      isolatesFromAll: true,
      excusesTimeouts: true,
      datesMatter: model.datesMatter,
      partialOrder: search.reductions?.partialOrder !== undefined,
    }
  }

  /**
   * Restores the search from the file. Call {@link judgeAgain} afterwards.
   *
   * @returns the wall time of the saved search, in seconds; `undefined` if there is no file, or if the file is outdated
   * or rests on assumptions that this check has disproved
   * @throws Restart if the saved search had restarted, with the same reason
   * @throws ProtocolError if the file belongs to another check, is damaged, or its folder is not writable
   */
  async load(): Promise<number | undefined> {
    // Report an unwritable folder at the start rather than at the first write.
    await fs.access(path.dirname(this.file), fs.constants.W_OK).catch(({ message }) => {
      throw new ProtocolError(`The checkpoint "${this.file}" cannot be written: ${message}`)
    })
    let handle: fs.FileHandle | undefined
    try {
      handle = await fs.open(this.file)
      const { header, arrays } = readContent<CheckpointHeader>(handle.fd)
      if (!this.#canResume(header)) return undefined
      this.hasNumberedIds = !header.hasRealisticIds
      this.#hasOtherStoresVersion = header.storesVersion !== storesVersion
      this.#predatesAliases = !header.keepsAliases
      this.#predatesSplits = !header.splitsAtSyncs
      const isRecognised = header.protocol === this.#identity.protocol
      await inTask(() => pure(() => this.#searchSaver.restore({ ...header, arrays }, isRecognised)))
      return header.seconds
    } catch (error) {
      if (this.#markIfOutdated(error)) return undefined
      if (error instanceof UnusableCheckpoint || error instanceof StepMismatch) throw this.#fileError(error.message)
      const { code, syscall, message } = error as NodeJS.ErrnoException
      if (code === 'ENOENT') return undefined
      throw syscall ? new ProtocolError(`The checkpoint "${this.file}" cannot be read: ${message}`) : error
    } finally {
      await handle?.close()
    }
  }

  *judgeAgain(): Generator<void, void> {
    try {
      yield* this.#searchSaver.judgeAgain()
      // The replay can miss that a step is split at a disk sync: it may yield the same ids as the atomic step did.
      if (this.#savedUnsplitSteps()) throw new StepMismatch()
    } catch (error) {
      if (!this.#markIfOutdated(error)) throw error instanceof StepMismatch ? this.#fileError(error.message) : error
    }
  }

  #markIfOutdated(error: unknown): boolean {
    if (!(error instanceof StepMismatch)) return false
    const { nodes, protocol, values, localStates } = this.search.model
    const hasStore = Object.values(protocol.nodes).some(({ machine }) => kindOf(machine).isReadyMade)
    if (this.hasNumberedIds && haveMadeIds(nodes)) {
      this.outdatedBy = 'ids'
      // The file's release reused generated ids, so the file may still match a search that also reuses ids.
      assertPreparedFor(protocol, ['manyIds'])
    } else if (this.#hasOtherStoresVersion && hasStore) this.outdatedBy = 'stores'
    else if (this.#predatesAliases && (values.hasHoles || localStates.all.some(({ chart }) => aliasingIn(chart))))
      this.outdatedBy = 'aliases'
    else if (this.#savedUnsplitSteps()) this.outdatedBy = 'syncs'
    return this.outdatedBy !== undefined
  }

  /** Whether this search splits a step at a disk sync, whereas the saved search ran that step atomically. */
  #savedUnsplitSteps(): boolean {
    const { nodes, localStates } = this.search.model
    return this.#predatesSplits && localStates.all.some(({ node, isSending }) => isSending && nodes[node].onlyAtSyncs)
  }

  /** Saves the search, which must be paused meanwhile. On failure, the previous file is left intact. */
  async write(seconds: number): Promise<void> {
    const { scalars, arrays } = this.#searchSaver.save()
    let unmark = () => {}
    try {
      const handle = await fs.open(this.#partialFile, 'w')
      unmark = markTemporary(this.#partialFile)
      await writeContent(
        handle,
        { ...this.#identity, orderRead: this.orderRead, shortHorizon: this.shortHorizon, seconds, scalars },
        arrays,
      )
        .then(() => handle.sync())
        .finally(() => handle.close())
      await fs.rename(this.#partialFile, this.file)
    } catch (error) {
      await this.#removePartialFile()
      this.warnings.add(`The checkpoint "${this.file}" could not be written: ${(error as Error).message}.`)
    }
    unmark()
  }

  /** Deletes the checkpoint, and any partial file that a killed process has left. */
  async remove(): Promise<void> {
    await this.#removePartialFile()
    await fs.rm(this.file, { force: true }).catch(({ message }) => {
      this.warnings.add(`The checkpoint "${this.file}" is no longer needed, but could not be deleted: ${message}.`)
    })
  }

  get #partialFile(): string {
    return `${this.file}.part`
  }

  /** Deletes the half-written file. Errors are ignored: nothing reads that file, and the next write replaces it. */
  #removePartialFile(): Promise<void> {
    return fs.unlink(this.#partialFile).catch(() => {})
  }

  /** Whether this search can resume from the file. For the errors thrown, see {@link load}. */
  #canResume({
    subject = this.#identity.subject,
    fingerprint = '',
    keepsOrders = fingerprint.endsWith(' ordered'),
    orderRead,
    shortHorizon,
    incidents = [],
    hasRealisticIds,
    losesMessages,
    isolatesFromAll,
    excusesTimeouts,
    datesMatter = false,
    partialOrder = false,
  }: CheckpointHeader): boolean {
    const own = this.#identity
    const { losses, protocol } = this.search.model
    if (subject === own.subject && !losesMessages && (losses.areAny || protocol.faults.crash?.losesMessages)) {
      this.outdatedBy = 'losses'
      return false
    }
    if (subject === own.subject && !isolatesFromAll && isolatesBeyondTargets(protocol)) {
      this.outdatedBy = 'isolation'
      return false
    }
    if (subject === own.subject && !excusesTimeouts && protocol.prematureTimeouts !== undefined) {
      this.outdatedBy = 'timeouts'
      return false
    }
    if (subject !== own.subject || (partialOrder && !own.partialOrder)) throw new CheckMismatch()
    assertPreparedFor(protocol, incidents)
    const needed = own.incidents.filter((each) => hasRealisticIds || (each !== 'manyIds' && each !== 'freshIds'))
    if (incidents.length < needed.length) return false
    if (partialOrder !== own.partialOrder) throw savesTooLittle('the checkpoint was written without it')
    if (datesMatter && !own.datesMatter) throw new Restart({ kind: 'dates', shortHorizon })
    if (keepsOrders && !own.keepsOrders) throw new Restart({ kind: 'order', read: orderRead })
    return keepsOrders === own.keepsOrders && datesMatter === own.datesMatter
  }

  /** @param what the problem with the file, worded to follow its name in a sentence */
  #fileError(what: string): ProtocolError {
    return new ProtocolError(`The checkpoint "${this.file}" ${what}. Delete it to start again, or name another file.`)
  }
}

/** The protocol's name and the options that affect the search. A check resumes a file only if these match. */
function checkIdentityOf({ model, schedule, store, reductions }: Search, options: CheckOptions): string {
  const method = { order: schedule.kind, isIndexed: store.isIndexed, symmetry: reductions?.symmetry?.roles }
  const from = prefixOf(model.protocol)?.digest
  return JSON.stringify({ name: model.protocol.identity, ...optionsFor('checkpoint', options), ...method, from })
}
