/** The generator of the laws draws everything that the library offers. The types of the library say what that is. */
import assert from 'node:assert/strict'
import fs from 'node:fs'
import { test } from 'node:test'
import { fileURLToPath } from 'node:url'
import * as fc from 'fast-check'
import ts from 'typescript'
import { serialOf } from '../../../protocols/model/roles/serialProperty.js'
import type { CheckReport } from '../../../server/common/report/report.js'
import { fromFields } from '../../../server/engine/following/index.js'
import { checkFields } from '../../../server/engine/search/index.js'
import { withEnvironment } from './laws.js'
import { searchOptions } from './neutralOptions.js'
import { protocolSpec, variedBy } from './random/drawProtocols.js'
import { definitionOf, type ProtocolSpec, protocolOf } from './random/protocols.js'
import { plans, protocolOf as serialProtocolOf } from './random/serialRuns.js'
import { checked, limits } from './support/law.js'

const pathOf = (relative: string) => fileURLToPath(new URL(relative, import.meta.url))
const entry = pathOf('../../../protocols/model/index.d.ts')
const program = ts.createProgram([entry], { module: ts.ModuleKind.NodeNext, strict: true, types: [] })
const checker = program.getTypeChecker()
const exported = checker.getExportsOfModule(checker.getSymbolAtLocation(program.getSourceFile(entry)!)!)
const typeNamed = (name: string) => checker.getDeclaredTypeOfSymbol(exported.find((each) => each.name === name)!)

const specs = await fc.sample(fc.noBias(protocolSpec), { seed: 1, numRuns: 3000 })

/** Options that a type allows and that none of the values has, such as `faults.crash.midStep is true`. */
function neverDrawn(type: ts.Type, given: readonly unknown[], path: string): string[] {
  const values = given.filter((value) => value !== undefined)
  if (type.flags & ts.TypeFlags.Undefined) return []
  if (values.length === 0) return [path]
  if (type.isUnion()) return type.types.flatMap((each) => neverDrawn(each, values, path))
  if (type.isStringLiteral() || type.flags & ts.TypeFlags.BooleanLiteral) {
    const word = JSON.parse(checker.typeToString(type))
    return values.includes(word) ? [] : [`${path} is ${word}`]
  }
  if (checker.isArrayLikeType(type)) {
    return neverDrawn(type.getNumberIndexType()!, values.filter(Array.isArray).flat(), `${path}[]`)
  }
  if (!(type.flags & ts.TypeFlags.Object) || type.getCallSignatures().length > 0) return []
  const objects = values.filter((value) => typeof value === 'object') as Record<string, unknown>[]
  return type
    .getProperties()
    .filter(({ declarations }) => !declarations?.[0]?.getSourceFile().fileName.includes('node_modules'))
    .flatMap((key) =>
      neverDrawn(
        checker.getTypeOfSymbol(key),
        objects.map((each) => each[key.name]),
        `${path}.${key.name}`,
      ),
    )
}

test('every option of a protocol is drawn, with each of its words', () => {
  const all = specs.map((spec, index) => definitionOf(variedBy(index, withEnvironment(index, spec))))
  const inAll = (part: 'nodes' | 'capacity' | 'inputs') => all.flatMap((each) => Object.values(each[part] ?? {}).flat())
  const actors = all.flatMap(({ nodes }) => Object.values(nodes).flatMap(({ actors = {} }) => Object.values(actors)))
  assert.deepEqual(
    [
      ...neverDrawn(typeNamed('Definition'), all, 'protocol'),
      // Their keys are names that the author chooses.
      ...neverDrawn(typeNamed('Role'), inAll('nodes'), 'role'),
      ...neverDrawn(typeNamed('ActorOptions'), actors, 'actor'),
      ...neverDrawn(typeNamed('Capacity'), inAll('capacity'), 'capacity'),
      ...neverDrawn(typeNamed('Input'), inAll('inputs'), 'input'),
    ],
    [],
  )
})

test('every kind of property is drawn', async () => {
  const drawn = new Set<string>(
    specs.flatMap((spec, seed) =>
      withEnvironment(seed, spec).properties.map(({ kind, isForEach }) => (isForEach ? 'forEach' : kind)),
    ),
  )
  // `asIfSerial` refuses faults and plain machines, so `trials/serial.long.test.ts` draws protocols for it.
  const [plan] = await fc.sample(plans, { seed: 1, numRuns: 1 })
  if (Object.values(serialProtocolOf(plan).properties).some(serialOf)) drawn.add('asIfSerial')
  const offered = typeNamed('PropertyKinds')
    .getProperties()
    .map(({ name }) => name)
  assert.ok(offered.includes('always'))
  assert.deepEqual(
    offered.filter((kind) => !drawn.has(kind)),
    [],
  )
})

test('random machines use every action of the library', () => {
  const isAction = (symbol: ts.Symbol) =>
    checker.getTypeOfSymbol(symbol).getCallSignatures()[0]?.getReturnType().getProperty('_out_TEvent') !== undefined
  const actions = exported.filter(isAction).map(({ name }) => name)
  const source = fs.readFileSync(pathOf('./random/machines.js'), 'utf8')
  const imported = /import \{([^}]*)\} from '[./]*protocols\/model/.exec(source)![1]!.split(/[\s,]+/)
  assert.ok(actions.includes('send'))
  assert.deepEqual(
    actions.filter((name) => !imported.includes(name)),
    [],
  )
})

test('every option of a check is tried', () => {
  const tried = [limits, ...Object.values(searchOptions)].flatMap((options) => Object.keys(options))
  const triedApart = ['checkpoint', 'cluster', 'only', 'from', 'tick', 'fixes']
  const notOfSearch = ['expect', 'folded', 'progress', 'signal']
  const offered = Object.keys({ ...checkFields(protocolOf(specs[0]!)), ...fromFields })
  assert.deepEqual(
    offered.filter((name) => ![...tried, ...triedApart, ...notOfSearch].includes(name)),
    [],
  )
})

const tracesText = ({ properties }: CheckReport): string =>
  JSON.stringify(Object.values(properties).map(({ trace }) => trace))

const tracks = ({ roles }: ProtocolSpec): boolean => JSON.stringify(roles).includes('"track"')

/** Which protocols may have a feature, and how the report of a check shows that it was used. */
type Feature = readonly [(spec: ProtocolSpec) => unknown, (report: CheckReport) => unknown]

const idsKept = (kept: string): Feature => [
  ({ data, roles }) => data.holds === 'ids' && data.kept === kept && !JSON.stringify(roles).includes('"stamp"'),
  ({ assumed }) => assumed!.some(({ kind }) => kind === 'ids'),
]

const boundOn = (...parts: string[]): Feature => [
  ({ within, growing }) =>
    within && !growing && Object.entries(within).every(([part, is]) => parts.includes(part) === Boolean(is)),
  ({ statistics }) => statistics.outside > 0,
]

const features: Record<string, Feature> = {
  'whole ids': idsKept('whole'),
  'values computed from ids': idsKept('reversed'),
  'parts of ids': idsKept('tail'),
  'a skipped action': [
    tracks,
    ({ assumed }) => assumed!.some((each) => each.kind === 'skippedActions' && each.names.includes('track')),
  ],
  'a skipped action that throws': [tracks, (report) => tracesText(report).includes("reading 'delay'")],
  'an action that throws after a write': [tracks, (report) => tracesText(report).includes("reading 'name'")],
  'a bound on nodes': boundOn('nodes'),
  'a bound that more messages lift': boundOn('nodes', 'whenQuiet'),
  'a bound on the number of messages': boundOn('length'),
  'a bound on the contents of messages': boundOn('contents'),
  'a bound on pairs of messages': boundOn('pairs'),
  'a bound on nodes and the number of messages': boundOn('nodes', 'length'),
  'a bound on the number and the contents of messages': boundOn('length', 'contents'),
  'a failed operation': [
    ({ records, failing }) => records && failing,
    (report) => tracesText(report).includes('"failed":true'),
  ],
  'an operation on lists': [
    ({ records, hasLists }) => records && hasLists,
    (report) => tracesText(report).includes('"append"'),
  ],
}

for (const [name, [mayHave, isShown]] of Object.entries(features)) {
  test(`a check of a drawn protocol meets ${name}`, async () => {
    for (const spec of specs.filter(mayHave)) {
      const report = await checked(protocolOf(spec))
      if (report && isShown(report)) return
    }
    assert.fail('None does.')
  })
}
