/**
 * The machine index: what the syntax of a notebook's cells and imported files reveals about machines and protocols.
 * Nothing is run and no types are checked, so that the index is fast and exists for half-typed code, too.
 *
 * The index follows `setup(...)` (and `.extend`), `createMachine`, `.provide`, `createStateConfig`, constants, parts of
 * objects, spreads, imports of files, and calls of the user's functions with their arguments. It does not guess. Code
 * that it cannot follow is listed in {@link MachineIndex.unfollowed} with its place and the reason. Everything that
 * depends on such code is marked: `complete: false`, or a {@link Target} that has no state and is not `missing`.
 *
 * See `machine.ts` for machines, states, transitions, guards, effects and messages, `declaredProtocol.ts` for
 * protocols, `place.ts` for places, and `messages.ts` for senders and receivers of messages.
 */
import ts from 'typescript'
import type { CellSource } from '../cell.js'
import { runFunctions } from '../cellFacts.js'
import { bySyntax, nodesIn, operatorOf, plainName } from '../syntax.js'
import type { Machine } from './machine.js'
import { effectsOfState } from './messages.js'
import { type StateTest, stateTests } from './names/stateTests.js'
import { Catalog, isPartMaker } from './reading/catalog.js'
import type { DeclaredCrash, DeclaredProtocol } from './reading/declaredProtocol.js'
import { argumentOf, type Value } from './reading/follow.js'
import type { Code, Name, Place, Unfollowed } from './reading/place.js'
import { crashesOfSimulation, crashesUpTo } from './reading/protocols.js'
import { Reader } from './reading/reader.js'
import { type FindFile, ParsedTexts, Sources } from './reading/sources.js'

export { ParsedTexts } from './reading/sources.js'

export interface MachineIndex {
  /**
   * Syntax trees of the cells, the files and the followed packages, by their ids. Each {@link Code.node} belongs to one
   * of them.
   */
  readonly files: ReadonlyMap<string, ts.SourceFile>
  /**
   * The user's files that the cells import, directly or not: no packages and no notebooks. Each id comes with the
   * import in a cell that leads to the file.
   */
  readonly ownFiles: ReadonlyMap<string, Place>
  /** Follows names to their values, for requests that the lists below do not answer. */
  readonly reader: Reader
  /** All machines, in no order. A machine that a function makes occurs once for each known call. */
  readonly machines: readonly Machine[]
  /**
   * States and actions made by `createStateConfig` and `createAction` that no machine uses yet. Each is a machine of
   * its own.
   */
  readonly parts: readonly Machine[]
  /** The machines that define their own states. One made by `.provide(...)` has the states of its origin. */
  readonly origins: readonly Machine[]
  readonly protocols: readonly DeclaredProtocol[]
  /** The machine `origin` and all machines derived from it with `.provide(...)`. */
  variantsOf(origin: Machine): readonly Machine[]
  /** The protocols in which a role runs a machine with this origin. */
  protocolsWith(origin: Machine): readonly DeclaredProtocol[]
  readonly checks: readonly DeclaredCheck[]
  readonly replays: readonly DeclaredReplay[]
  /** Calls of `simulate`. */
  readonly simulations: readonly DeclaredExperiment[]
  /** Calls that run a protocol with settings other than its own: `simulate`, `sweep`, `drive`, `doubt` and `frontier`. */
  readonly experiments: readonly DeclaredExperiment[]
  readonly tests: readonly StateTest[]
  /** Names of events outside machines: values that `event.type` is compared with, and `type` in types. */
  readonly eventNames: readonly Name[]
  readonly unfollowed: readonly Unfollowed[]
}

/** A call of `check`. If its text lists several protocols, each has a record of its own. */
interface DeclaredCheck extends Code {
  readonly protocol?: DeclaredProtocol
  /** Names of properties in `only` and `expect`. */
  readonly properties: readonly Name[]
  /** Index of the protocol in the list. */
  readonly row?: number
}

/** A call of `replay`, `conforms` or `cover`. */
export interface DeclaredReplay extends Code {
  readonly protocol?: DeclaredProtocol
}

/** A call of `simulate`, `sweep`, `drive`, `doubt` or `frontier`. */
interface DeclaredExperiment extends Code {
  readonly protocol: DeclaredProtocol
  /** Crashes that the call adds to those of the protocol. */
  readonly crashes: readonly DeclaredCrash[]
}

/**
 * Makes the index of a notebook.
 * @param cells code cells of the notebook, in their order
 * @param find returns the text of an imported file
 * @param texts parsed texts of the previous index, so that only changed texts are parsed
 */
export function indexMachines(
  cells: readonly CellSource[],
  find: FindFile = () => undefined,
  texts: ParsedTexts = new ParsedTexts(),
): MachineIndex {
  const sources = new Sources(cells, texts, find)
  const reader = new Reader(sources)
  const catalog = new Catalog(reader)
  const checks: DeclaredCheck[] = []
  const replays: DeclaredReplay[] = []
  const simulations: DeclaredExperiment[] = []
  const experiments: DeclaredExperiment[] = []
  const partCalls: ts.CallExpression[] = []
  const readCall = (node: ts.CallExpression): void => {
    // A call of a user function stands for the value that the function returns.
    const value = reader.follower.follow({ node })
    const imported = reader.follower.packageFunction(value)
    const name = imported?.name ?? reader.follower.method(value)?.name
    if (name === 'setup' || name === 'extend') catalog.setup(value)
    else if (name === 'protocol' || name === 'with') catalog.protocol(value)
    else if (name === 'createMachine' || name === 'provide') catalog.machine(value)
    // Only the library's `check` counts, not the `check` that `enqueueActions` passes to its callback.
    else if (imported && value.node === node && runFunctions.includes(imported.name)) readRun(imported.name, value)
  }
  const readRun = (name: string, call: Value): void => {
    const subject = argumentOf(call, 0)
    const options = argumentOf(call, 1)
    const protocol = subject && catalog.protocol(subject)
    const code = reader.code(call.node)
    const rows = name === 'check' && subject && rowsIn(reader, subject)?.map((row) => catalog.protocol(row))
    if (rows) {
      for (const [row, protocol] of rows.entries())
        checks.push({ ...code, protocol, row, properties: expectedOfRow(reader, options, protocol?.title?.name) })
    } else if (name === 'check') checks.push({ ...code, protocol, properties: propertiesIn(reader, options) })
    else if (name === 'replay' || name === 'conforms' || name === 'cover') replays.push({ ...code, protocol })
    else if (protocol) {
      const crashesIn = name === 'frontier' ? crashesUpTo : crashesOfSimulation
      const crashes = options && name !== 'doubt' ? crashesIn(reader, options, protocol) : []
      experiments.push({ ...code, protocol, crashes })
      if (name === 'simulate') simulations.push({ ...code, protocol, crashes })
    }
  }
  for (const call of sources.files.flatMap(callsIn)) {
    readCall(call)
    if (isPartMaker(reader.follower.method({ node: call })?.name ?? '')) partCalls.push(call)
  }
  const { machines, protocols } = catalog
  // Mark enclosing nodes as used, too, because a machine may override some of a part: `{ ...part, initial: 'idle' }`.
  const used = new Set<ts.Node>()
  for (const node of machines.flatMap(nodesOf)) for (let at = node; at && !used.has(at); at = at.parent) used.add(at)
  const parts = partCalls.flatMap((node) => {
    const [first] = node.arguments
    const made = first && reader.follower.follow({ node: first }).node
    return !made || used.has(made) ? [] : (catalog.part({ node }) ?? [])
  })
  const tests = stateTests(reader, protocols)
  const eventNames = sources.files.flatMap((file) => eventNamesIn(reader, file))
  const files = sources.all
  texts.keep(new Set(files.keys()))
  return {
    files,
    ownFiles: new Map([...sources.ownFiles].map(([id, specifier]) => [id, reader.place(specifier)])),
    reader,
    eventNames,
    machines,
    origins: machines.filter((machine) => machine.origin === machine),
    parts,
    protocols,
    variantsOf: byOrigin(machines, (machine) => [machine]),
    protocolsWith: byOrigin(protocols, ({ roles }) => roles.flatMap(({ machine }) => machine ?? [])),
    checks,
    replays,
    simulations,
    experiments,
    tests,
    unfollowed: reader.allUnfollowed,
  }
}

/** Looks up items by the origins of their machines. A search for each machine would be quadratic. */
function byOrigin<T>(items: readonly T[], machinesOf: (item: T) => Machine[]): (origin: Machine) => readonly T[] {
  const found = new Map<Machine, Set<T>>()
  for (const item of items) {
    for (const { origin } of machinesOf(item)) found.set(origin, (found.get(origin) ?? new Set<T>()).add(item))
  }
  return (origin) => [...(found.get(origin) ?? [])]
}

/** All calls in a text. A call comes before the calls within it. */
const callsIn = bySyntax((file: ts.SourceFile): readonly ts.CallExpression[] =>
  nodesIn(file).filter(ts.isCallExpression),
)

/** Syntax nodes of a machine's states and actions. */
const nodesOf = ({ states, implementations }: Machine): ts.Node[] => [
  ...states.flatMap((state) => [state.body.node, ...effectsOfState(state).map(({ node }) => node)]),
  ...implementations.flatMap(({ effects }) => effects.map(({ node }) => node)),
]

function propertiesIn(reader: Reader, given: Value | undefined): Name[] {
  const options = reader.members(given, 'check')
  const only = reader.names(options?.get('only'), 'only').names
  const expected = reader.members(options?.get('expect'), 'expect')?.members ?? []
  return [...only, ...expected.map(({ name }) => name)]
}

/** The protocols of a table. @returns `undefined` unless the text shows all items of a list */
function rowsIn({ follower }: Reader, subject: Value): Value[] | undefined {
  const { node, frame } = follower.follow(subject)
  if (!ts.isArrayLiteralExpression(node) || node.elements.length === 0) return undefined
  return node.elements.some(ts.isSpreadElement) ? undefined : node.elements.map((element) => ({ node: element, frame }))
}

/** `only` is left out, because a row need not have all that it names. */
function expectedOfRow(reader: Reader, given: Value | undefined, row: string | undefined): Name[] {
  const rows = reader.members(reader.members(given, 'check')?.get('expect'), 'expect')
  const expected = row === undefined ? undefined : reader.members(rows?.get(row), 'expect')
  return expected?.members.map(({ name }) => name) ?? []
}

/**
 * Finds names of events outside machines: `event.type === 'vote'`, `{ type: 'vote' }` in types.
 * All event names that a file compares with `event.type` or declares in types.
 */
const eventNamesIn = (reader: Reader, file: ts.SourceFile): Name[] =>
  literalsIn(file).flatMap((node) => reader.name({ node }) ?? [])

const literalsIn = bySyntax((file: ts.SourceFile): readonly ts.StringLiteralLike[] =>
  nodesIn(file).flatMap(eventTypesAt).filter(ts.isStringLiteralLike),
)

function eventTypesAt(node: ts.Node): readonly ts.Node[] {
  if (ts.isBinaryExpression(node) && ['==', '===', '!=', '!=='].includes(operatorOf(node)))
    return isType(node.left) ? [node.right] : isType(node.right) ? [node.left] : []
  if (ts.isSwitchStatement(node) && isType(node.expression))
    return node.caseBlock.clauses.filter(ts.isCaseClause).map(({ expression }) => expression)
  if (ts.isCallExpression(node) && plainName(node.expression) === 'assertEvent')
    return node.arguments.slice(1, 2).flatMap((types) => (ts.isArrayLiteralExpression(types) ? types.elements : types))
  if (!ts.isPropertySignature(node) || !ts.isIdentifier(node.name) || node.name.text !== 'type' || !node.type) return []
  const types: readonly ts.Node[] = ts.isUnionTypeNode(node.type) ? node.type.types : [node.type]
  return types.filter(ts.isLiteralTypeNode).map(({ literal }) => literal)
}

/**
 * True for `event.type`, `message.type` and the like. False for `action.type`, because a property's action is not an
 * event.
 */
function isType(node: ts.Expression): boolean {
  if (!ts.isPropertyAccessExpression(node) || node.name.text !== 'type') return false
  return !(ts.isIdentifier(node.expression) && node.expression.text === 'action')
}

/**
 * Groups of machines that may send messages to each other. A group has the machines of a protocol, and of all protocols
 * that share a machine with it.
 */
export interface Group {
  readonly key: string
  /** The machines as declared, without those that `.provide(...)` makes. */
  readonly machines: readonly Machine[]
  readonly protocols: readonly DeclaredProtocol[]
}

/** All groups. A machine in no protocol is a group of its own. */
export function groupsOf({ machines, parts, protocols }: MachineIndex): Group[] {
  const origins = new Map([...machines, ...parts].map(({ origin }) => [origin.key, origin]))
  const parents = new Map<string, string>()
  const find = (key: string): string => {
    const parent = parents.get(key)
    return parent === undefined ? key : find(parent)
  }
  const keysOf = (protocol: DeclaredProtocol) => protocol.roles.flatMap(({ machine }) => machine?.origin.key ?? [])
  for (const protocol of protocols) {
    const [first, ...others] = keysOf(protocol).map(find)
    for (const other of others)
      if (first !== undefined && find(other) !== find(first)) parents.set(find(other), find(first))
  }
  // A part of a machine belongs to the group of a machine with the same `setup`.
  for (const { key, setup } of parts) {
    const whole = machines.find((machine) => machine.setup === setup)
    if (whole) parents.set(key, find(whole.origin.key))
  }
  return [...Map.groupBy(origins.values(), ({ key }) => find(key))].map(([key, machines]) => ({
    key,
    machines,
    protocols: protocols.filter((protocol) => keysOf(protocol).map(find)[0] === key),
  }))
}
