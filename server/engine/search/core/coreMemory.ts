/** Instantiates the core's WebAssembly module, and manages the tables and memos in its shared memory. */

import { arrayOf, type WordStream } from '../checkpoint/fileFormat.js'
import { RecordFiles } from '../storage/recordFiles.js'
import { coreBinary } from './coreBinary.js'

/** Functions that the core calls; see assembly/imports.ts. */
export interface CoreImports {
  fill(what: number, node: number, position: number): number
  putIn(mailbox: number, envelope: number): number
  observe(observer: number, state: number, observations: number): number
  judgeCondition(input: number): number
  isPremature(node: number, timer: number): number
  describe(component: number, value: number): number
  rename(...question: RenameArguments): number
  judgeConfiguration(configuration: number): number
  isInside(configuration: number): number
  judgeState(state: number, configuration: number): void
  judgeInRound(configuration: number): number
  judgeStep(parent: number, kind: number, a: number, b: number, configuration: number): number
  judgeStuck(state: number): void
}

/** Arguments of the core's call to `rename`; see assembly/imports.ts. */
export type RenameArguments = [
  component: number,
  value: number,
  toLow: number,
  toHigh: number,
  family: number,
  low: number,
  high: number,
]

/** Memory that threads share. @see https://webassembly.github.io/threads/ */
interface SharedMemory {
  readonly buffer: SharedArrayBuffer
  grow(pages: number): number
}

interface CoreExports {
  readonly generated: { value: number }
  readonly outside: { value: number }
  readonly cutByInFlight: { value: number }
  prepare(): number
  prepareLists(thread: number): void
  preparePortions(maxStates: number): void
  openRound(): void
  isRoundOver(): number
  work(isFirst: number): void
  forgetSteps(): void
  forgetJudgements(keepsOutside: number): void
  judgeStored(from: number, to: number): number
  moveLast(table: number, to: number): void
  shownAddress(): number
  run(from: number, to: number): number
  flushSuccessors(): void
  ampleSetIn(state: number): number
  nextInvalidatedState(from: number, to: number): number
  unitHashOf(state: number): number
  selectByUnitHash(from: number, to: number, low: number, high: number): number
  rankOf(state: number): number
  selectPossiblePredecessors(from: number, to: number, target: number, hasClock: number): number
  readonly lacksMoves: { readonly value: number }
  beginCandidates(subject: number, cache: number, entries: number): void
  noteRead(component: number): void
  nextCandidate(from: number, to: number, low: number, high: number, most: number): number
  showNextUntested(): number
  markSuccessorHarmless(successor: number): void
  countReduced(from: number, to: number): number
  unmarkReduced(state: number): void
  showRepresentative(vector: number): void
  predecessorOf(state: number): number
  layOut(): void
  overflowsLayout(component: number, value: number): number
  changeLayout(): void
  beginLayoutChange(): void
  mayBeginGrouping(): number
  repackPiece(): number
  chooseSharedPiece(threads: number): number
  sharePiece(): void
  forgetShapes(): void
  resetSuccessorBuffer(): void
  readState(state: number): void
  findState(vector: number): number
  writeEdges(state: number, targets: number, actions: number, most: number): number
  configurationAfter(edge: number): number
  addState(vector: number): void
  internConfiguration(vector: number): number
  configurationOf(state: number): number
  readConfiguration(number: number): void
  configurationFlags(configuration: number): number
  setConfigurationFlags(configuration: number, marks: number): void
  addProjection(set: number, vector: number): void
  initialiseTable(table: number, bytes: number): void
  makeRoom(table: number): void
  chooseEarlySegments(): void
  ensureDirectoryHeadroom(table: number): void
  size(table: number): number
  memoSet(memo: number, a: number, b: number, c: number, value: number): void
  rehashMemo(memo: number, oldSlots: number, oldCount: number): void
  memoGet(memo: number, a: number, b: number, c: number): number
  clearMemo(memo: number): void
  allocate(bytes: number): number
  free(at: number, bytes: number): void
  freeBytes(): number
  beginCompacting(): void
  fingerprintPiece(): number
  fingerprintBytes(): number
  emptyConfigurations(): void
  spillStates(from: number, to: number): void
  fetchStates(from: number, to: number): void
  migrateVersion6(): void
  readonly received: { value: number }
  readonly unread: { readonly value: number }
  beginShard(bytes: number, first: number, shift: number): number
  defineEntry(entry: number, component: number, value: number): void
  receive(): number
  readonly outbox: { readonly value: number }
  readonly outboxBytes: { value: number }
  beginSending(states: number): void
  sendRecord(at: number): number
  endSending(): void
  beginShards(partitions: number, level: number): void
  shardOf(partition: number): number
  emptyShard(partition: number): void
  dictionaryIdOf(component: number, value: number): number
  setDictionaryId(component: number, value: number, entry: number, hash: number): void
}

/** Byte offsets of the header's fields; must match assembly/memory.ts. */
export const field = {
  heapEnd: 0,
  stopped: 4,
  stateTable: 8,
  configurationTable: 12,
  messageMoves: 20,
  mailboxAfterSend: 24,
  observerSteps: 28,
  environmentMoves: 32,
  stepCache: 36,
  nodeCount: 40,
  observerCount: 44,
  maxStates: 48,
  maxInFlight: 52,
  receivers: 56,
  checksDeadlock: 64,
  hasWithin: 68,
  cutByStates: 72,
  tableGrowthMode: 84,
  roundStart: 88,
  roundEnd: 92,
  componentCount: 96,
  safeObserverStates: 100,
  predicatesReadNodes: 104,
  configurationWidth: 108,
  stepsReadNetwork: 116,
  withinByMessageCount: 120,
  hasThreadFailed: 124,
  spareSlots: 516,
  ownMoves: 520,
  mailboxMoves: 524,
  mailboxContents: 528,
  threadCount: 532,

  expectedNewStates: 544,
  layoutOverflow: 548,
  messageBytes: 552,
  keyBytes: 560,
  configurationBytes: 564,
  maxCombinations: 568,
  mayMissStates: 580,
  harmlessSet: 584,
  conditions: 588,
  queues: 592,
  macroSteps: 596,
  insideSet: 600,
  catalogue: 700,
  usesAmpleSets: 704,
  symmetry: 708,
  nextSegment: 832,
  enlargedSegments: 836,
  mayDefer: 896,
} as const

export const header = 1024
/** Converts an offset in the header into an address. */
export const addressOf = (offset: number): number => header + offset
/** Byte range of the header that threads use to synchronise; see threads.ts. */
const syncWordsOffset = 128
const syncWordsEnd = 512
const pageBytes = 65536
/** Number of bytes that 32-bit addresses can reach. */
const addressableBytes = 65536 * pageBytes
/**
 * Slots kept free in each hash index segment during a parallel round: a base, plus more per thread. The reserve must
 * exceed what threads insert before they notice that a segment is nearly full.
 */
const spareSlots = 64
const spareSlotsPerThread = 128
/** Values of `field.tableGrowthMode`: enlarge a nearly full table at once, report it, or stop because one is full. */
export const crowded = { enlarge: 0, report: 1, full: 2 } as const
/** Size of the arenas from which small blocks are allocated. */
const arenaBytes = 4096
/** The core may read this many bytes past a block; must match assembly/memory.ts. */
const overreadBytes = 16
/** Size of the block that describes a table, in bytes; see assembly/tables/keys.ts. */
const tableHeaderBytes = 256
/** Kinds of extra value that a table stores with each key; must match assembly/tables/keys.ts. */
const extraKinds = { byte: 1, predecessor: 2 } as const

/** The part of the WebAssembly API that is used here. Node's type declarations lack it. */
declare const WebAssembly: {
  readonly Module: { new (binary: Uint8Array): object; imports(module: object): { name: keyof CoreImports }[] }
  readonly Memory: new (limits: { initial: number; maximum: number; shared: true }) => SharedMemory
  readonly RuntimeError: new () => Error
  readonly Instance: new (module: object, imports: object) => { readonly exports: unknown }
}
/** The error that a WebAssembly trap throws. */
export const WasmTrap = WebAssembly.RuntimeError
/** Whether an error is a failed allocation: V8's RangeError, or the core's trap. Any other trap is a bug. */
export const isOutOfMemory = (error: unknown): boolean =>
  (error instanceof WasmTrap && error.message === 'unreachable') ||
  (error instanceof RangeError && /allocat|Invalid typed array length|Array buffer/i.test(error.message))

const compiled = new WebAssembly.Module(Buffer.from(coreBinary, 'base64'))

export class CoreMemory {
  /** Limit on the size of the memory. Tests lower it to simulate running out. */
  static maxBytes = addressableBytes
  readonly core: CoreExports
  /** Address of the main thread's report on each parallel round; see assembly/thread.ts. */
  readonly report: number
  /** The compiled module, from which other threads create their instance. */
  readonly module = compiled
  readonly shared: SharedMemory
  readonly files = new RecordFiles()
  /** Callbacks that the core calls. Must be set before the first state is added. */
  checker!: CoreImports
  #words: Int32Array
  readonly #tableAddresses: number[] = []
  readonly #memoAddresses: number[] = []
  /** The free range of the current arena for small blocks. */
  #arenaNext = 0
  #arenaEnd = 0

  constructor() {
    const maximum = CoreMemory.maxBytes / pageBytes
    this.shared = new WebAssembly.Memory({ initial: 64, maximum, shared: true })
    this.#words = new Int32Array(this.shared.buffer)
    const imports = {
      ...Object.fromEntries(
        WebAssembly.Module.imports(compiled).map(({ name }) => [
          name,
          (...operands: RenameArguments) => (this.checker[name] as CoreImports['rename'])(...operands),
        ]),
      ),
      readFile: (file: number, index: number, into: number, bytes: number) =>
        this.files.read(file, index, this.block(into, bytes)),
      writeFile: (file: number, index: number, from: number, bytes: number) =>
        this.files.write(file, index, this.block(from, bytes)),
    }
    this.core = new WebAssembly.Instance(compiled, { imports, env: { memory: this.shared } }).exports as CoreExports
    this.set(field.heapEnd, pageBytes)
    this.report = this.core.prepare()
  }

  /** The whole memory as 32-bit numbers. */
  get words(): Int32Array {
    if (this.#words.buffer !== this.shared.buffer) this.#words = new Int32Array(this.shared.buffer)
    return this.#words
  }

  /** Number of bytes in use. */
  get bytes(): number {
    return this.get(field.heapEnd) >>> 0
  }

  /** A live view of the used memory, to be saved for {@link restoreImage}. Any later write changes the view. */
  image(): Int32Array {
    return this.words.subarray(header >>> 2, this.bytes >>> 2)
  }

  /** Restores a saved memory image, which must come from a search that was set up for the same model. */
  restoreImage(image: WordStream): void {
    const room = header + 4 * image.length + overreadBytes - this.words.byteLength
    if (room > 0) this.shared.grow(Math.ceil(room / pageBytes))
    const target = this.words.subarray(header >>> 2, (header >>> 2) + image.length)
    arrayOf(image, target)
    // The image does not record the arena's free range, so start a new arena.
    this.#arenaNext = this.#arenaEnd = 0
    // Clear the synchronisation words, because the threads of the saved search do not exist here.
    this.words.fill(0, (header + syncWordsOffset) >>> 2, (header + syncWordsEnd) >>> 2)
    this.core.resetSuccessorBuffer()
  }

  get(offset: number): number {
    return this.#words[(header + offset) >>> 2]
  }

  set(offset: number, value: number): void {
    this.#words[(header + offset) >>> 2] = value
  }

  at(address: number): number {
    return this.#wordsCovering(address)[address >>> 2]
  }

  put(address: number, value: number): void {
    this.#wordsCovering(address)[address >>> 2] = value
  }

  /** Stores a pointer atomically, so that a thread that reads the pointer also sees all earlier writes. */
  publish(address: number, value: number): void {
    Atomics.store(this.#wordsCovering(address), address >>> 2, value)
  }

  /** Writes consecutive 32-bit words, starting at an address. */
  write(address: number, numbers: readonly number[]): void {
    this.#wordsCovering(address + 4 * numbers.length - 4).set(numbers, address >>> 2)
  }

  /** A 32-bit view of the memory that covers an address. The view is cached, because creating one is slow. */
  #wordsCovering(address: number): Int32Array {
    if (address >>> 2 < this.#words.length) return this.#words
    // Another thread may have enlarged the memory. `grow(0)` refreshes this thread's view of the size.
    this.shared.grow(0)
    return this.words
  }

  /** A view of the bytes of a block, not a copy. */
  block(address: number, bytes: number): Uint8Array {
    return new Uint8Array(this.#wordsCovering(address + bytes - 1).buffer, address >>> 0, bytes)
  }

  /** Allocates a block of zeros. @returns its address */
  allocate(bytes: number): number {
    return this.core.allocate(bytes) >>> 0
  }

  /** Allocates a small zeroed block from an arena. It is never freed. */
  allocateWords(words: number): number {
    const bytes = 4 * words
    if (bytes > this.#arenaEnd - this.#arenaNext) {
      if (bytes > arenaBytes / 8) return this.allocate(bytes)
      this.#arenaNext = this.allocate(arenaBytes)
      this.#arenaEnd = this.#arenaNext + arenaBytes
    }
    const at = this.#arenaNext
    this.#arenaNext += bytes
    return at
  }

  /** Writes numbers into a new block. @returns its address */
  store(numbers: readonly number[]): number {
    const at = this.allocateWords(numbers.length)
    this.write(at, numbers)
    return at
  }

  /**
   * Creates a hash table that interns keys as consecutive ids; see assembly/tables/table.ts.
   *
   * @param bytes size of a key
   * @param extra what is stored with each key: a flag byte or a predecessor
   * @returns the address of the table
   */
  createTable(bytes: number, extra: keyof typeof extraKinds): number {
    const at = this.allocate(tableHeaderBytes)
    this.put(at + 4, extraKinds[extra])
    this.core.initialiseTable(at, bytes)
    this.#tableAddresses.push(at)
    return at
  }

  /**
   * Prepares for a parallel round, by enlarging the memos and every table but the state table.
   *
   * @param threads number of threads that will add keys; pass 1 after the round, to return to single-threaded mode
   */
  beginRound(threads: number): void {
    this.set(field.threadCount, threads)
    this.set(field.spareSlots, threads > 1 ? spareSlots + threads * spareSlotsPerThread : 0)
    if (threads === 1) return
    for (const memo of this.#memoAddresses)
      if (this.#isMemoFilled(memo, 6) || this.#memoRoomInRound(memo) < 128) this.#enlargeMemo(memo)
    const states = this.get(field.stateTable)
    for (const table of this.#tableAddresses) if (table !== states) this.core.makeRoom(table)
    this.core.ensureDirectoryHeadroom(states)
  }

  /** Whether a parallel round is in progress. */
  get isInParallelRound(): boolean {
    return this.get(field.threadCount) > 1
  }

  /** Interrupts the parallel round, because a table, memo or array is full and can grow only while one thread runs. */
  endRound(): void {
    this.set(field.tableGrowthMode, crowded.full)
  }

  /** Whether the parallel round must end, because a table, memo or array is full. */
  get mustEndRound(): boolean {
    return this.get(field.tableGrowthMode) === crowded.full
  }

  /** Creates a memo, a table from three numbers to one; see assembly/tables/memo.ts. @returns its address */
  createMemo(): number {
    const slots = 256
    const at = this.allocate(12)
    this.put(at + 4, this.allocate(16 * slots))
    this.put(at + 8, slots)
    this.#memoAddresses.push(at)
    return at
  }

  /**
   * Adds a memo entry for a new key (a, b, c). If the memo is full during a parallel round, the call adds nothing and
   * interrupts the round; see {@link mustEndRound}.
   *
   * @param value must not be 0
   */
  memoSet(memo: number, a: number, b: number, c: number, value: number): void {
    if (this.isInParallelRound) {
      if (this.#isMemoFilled(memo, 7)) this.endRound()
    } else if (this.#isMemoFilled(memo, 6)) this.#enlargeMemo(memo)
    if (!this.mustEndRound) this.core.memoSet(memo, a, b, c, value)
  }

  /** Whether more than `eighths` eighths of a memo's slots are in use. */
  #isMemoFilled(memo: number, eighths: number): boolean {
    return this.at(memo) * 8 > this.at(memo + 8) * eighths
  }

  /** Number of entries that a parallel round may add to a memo before the memo counts as full. */
  #memoRoomInRound(memo: number): number {
    return (this.at(memo + 8) * 7) / 8 - this.at(memo)
  }

  #enlargeMemo(memo: number): void {
    const count = this.at(memo + 8)
    const slots = this.at(memo + 4)
    const larger = count + (count >>> 1)
    this.put(memo + 4, this.allocate(16 * larger))
    this.put(memo + 8, larger)
    this.core.rehashMemo(memo, slots, count)
    this.core.free(slots, 16 * count)
  }
}
