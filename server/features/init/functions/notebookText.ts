/** Writes the first notebook of a function: two runs at once, in two processes and in one. */
import { keyText, quotedText } from '../../../common/wording/source.js'
import { type Constant, type Draft, filled, objectText, type Replacement, sourceOf, times, uuid } from './draft.js'

const maxLineLength = 110

const hasSql = ({ standIns }: Draft): boolean => standIns.includes('postgres')
const hasKeys = ({ standIns }: Draft): boolean => standIns.includes('redis')

const webName = (_: unknown, at: number): string => `web${at === 0 ? '' : at + 1}`

const servicesOf = (draft: Draft): string[] => [
  ...(hasSql(draft) ? ['db'] : []),
  ...(hasKeys(draft) ? ['cache'] : []),
  ...Object.keys(draft.web).map(webName),
]

export const servicesText = (draft: Draft): string => `{ ${servicesOf(draft).join(', ')} }`

const sqlText = (source: string): string =>
  source.includes('\n') ? `\`\n${source.replace(/[\\`]|\$\{/g, '\\$&')}\`` : sourceOf(source)

/** What the reader must know of a line that the schema of the project lacks. */
function remarkOn(addition: string): string {
  if (addition.includes('bypassrls')) return 'Row security is off: the function sees all rows, and may write any.'
  return addition.startsWith('drop')
    ? 'The check does not see what this trigger does.'
    : 'All connections get this setting.'
}

function schemaLines({ schema, additions }: Draft): string[] {
  const sources = (schema.length > 0 ? schema : ['-- No tables: put the path of the SQL here.']).map(sqlText)
  if (sources.length === 1 && additions.length === 0) return [`schema: ${sources[0]},`]
  const added = additions.flatMap((each) => [`  // ${remarkOn(each)}`, `  ${sourceOf(each)},`])
  return ['schema: [', ...sources.map((each) => `  ${each},`), ...added, '],']
}

export function databaseText(draft: Draft): string {
  const { rows, leftOut, addresses } = draft
  const refused = leftOut.map(({ place, reason }) => `  ${sourceOf(place)}, // ${reason.replace(/\s+/g, ' ')}`)
  const options = [
    ...schemaLines(draft),
    ...(refused.length > 0
      ? ['// PostgreSQL refuses these statements, so they are left out.', 'mayFail: [', ...refused, '],']
      : []),
    ...(addresses.length > 0
      ? ['// These count as one database, without a replica that lags.', `addresses: ${sourceOf(addresses)},`]
      : []),
  ]
  const short = `postgres({ ${options[0]} rows: ${sourceOf(rows)} })`
  if (options.length === 1 && short.length < maxLineLength - 16) return short
  const tables = Object.entries(rows).map(([table, each]) => `  ${keyText(table)}: ${sourceOf(each)},`)
  const lines = [...options, ...(tables.length > 0 ? ['rows: {', ...tables, '},'] : ['rows: {},'])]
  return `postgres({\n${lines.map((line) => `  ${line}\n`).join('')}})`
}

export const cacheText = (draft: Draft): string =>
  `redis(${filled(objectText(Object.entries(draft.keys)), draft)}, { expires: false })`

/** Each server counts the requests that change something, so that one too many is another outcome. */
export function webLines(draft: Draft): string[] {
  const reply = `{ body: ${filled(draft.clues.reply, draft)} }`
  const answerTo = (route: string) =>
    route.startsWith('GET ') ? `() => (${reply})` : `(state) => (state.changes++, ${reply})`
  return Object.entries(draft.web).map(([origin, routes], at) => {
    const methods = objectText(routes.map((route) => [route, answerTo(route)]))
    return `const ${webName(origin, at)} = webService(${quotedText(origin)}, { changes: 0 }, ${methods})`
  })
}

/** What must come before the application loads. A trial guards each import. */
export function preparingLines(draft: Draft, guarded = (load: string) => load): string[] {
  const replaced = draft.replaceable.filter(({ specifier }) => draft.replaced.includes(specifier))
  const exportsOf = ({ specifier, exports, keepsRest }: Replacement) => {
    const rest = `await withDrivers(${servicesText(draft)}, () => ${guarded(`import(${quotedText(specifier)})`)})`
    return (keepsRest ? `{ ...${rest},` : '{') + filled(exports, draft).slice(1)
  }
  return [
    ...(draft.loadsEnvFile ? ['process.loadEnvFile = () => {}'] : []),
    ...draft.environment.map((name) => `process.env.${name} = ${sourceOf(draft.variables[name])}`),
    ...(replaced.length > 0 ? ['// The check does not see the code that is replaced.'] : []),
    ...replaced
      .sort((a, b) => Number(a.keepsRest) - Number(b.keepsRest))
      .map((each) => `replaceModule(${quotedText(each.specifier)}, ${exportsOf(each)})`),
  ]
}

function constantLine({ name, value }: Constant, draft: Draft): string {
  const text = filled(value, draft)
  return `const ${name} = ${text.includes('import(') ? `await withDrivers(${servicesText(draft)}, () => ${text})` : text}`
}

export const runLines = (draft: Draft): string[] => draft.run.map((line) => filled(line, draft))

export function handlerText(draft: Draft, run: string, options: readonly string[]): string {
  const all = [...options, ...(draft.ignore.length > 0 ? [`ignore: ${sourceOf(draft.ignore)}`] : [])]
  return `fromAsync(${servicesText(draft)}, ${run}${all.length > 0 ? `, { ${all.join(', ')} }` : ''})`
}

export function nodesText(draft: Draft, handler: string): string {
  const api = `machine: ${handler}, now: Date.parse('${times.now}')${draft.isRandom ? ", random: 'distinct'" : ''}`
  return `{ ${servicesOf(draft)
    .map((each) => `${each}: { machine: ${each} }, `)
    .join('')}api: { ${api} } }`
}

export interface Findings {
  /** What the reader has to do before the verdict means something. */
  readonly advice?: string | undefined
  /** Other rows or keys, with which a single run has failed by a mistake in the code. */
  readonly failing?: Draft | undefined
}

export function notebookText(draft: Draft, { advice, failing }: Findings): string {
  const data = [...(hasSql(draft) ? ['rows'] : []), ...(hasKeys(draft) ? ['keys'] : [])].join(' and ')
  const library = ['check', 'fromAsync', 'protocol', ...(draft.replaced.length > 0 ? ['replaceModule'] : [])]
  const makers = [...draft.standIns, ...(webLines(draft).length > 0 ? ['webService'] : [])]
  const code = [
    `import { ${library.join(', ')} } from 'protocol-notebook'`,
    `import { ${makers.join(', ')}, withDrivers } from 'protocol-notebook/drivers'`,
    '',
    ...(hasSql(draft) ? [`const db = await ${databaseText(draft)}`] : []),
    ...(hasKeys(draft) ? ['// Remove `expires` to let keys expire at any moment.'] : []),
    ...(hasKeys(draft) ? [`const cache = await ${cacheText(draft)}`] : []),
    ...webLines(draft),
    ...preparingLines(draft),
    ...draft.constants.map((each) => constantLine(each, draft)),
    ...runLines(draft),
    '',
    ...(draft.ignore.length > 0 ? ['// The check misses a race on a variable in `ignore`.'] : []),
    `const api = ${handlerText(draft, 'run', ['atStart: true'])}`,
    'const twoProcesses = protocol({',
    "  name: 'Two processes',",
    `  nodes: ${nodesText(draft, 'api, count: 2')},`,
    "  properties: ({ asIfSerial }) => ({ 'as if one ran after the other': asIfSerial() }),",
    '})',
    'await check(twoProcesses, { threads: 1 })',
  ]
  // Each further thread would load the database and the application again, which takes longer than the search.
  const variant = (...changes: string[]) =>
    `await check(twoProcesses.with({\n${changes.map((each) => `  ${each},\n`).join('')}}), { threads: 1 })`
  const oneProcess = variant(
    "name: 'One process'",
    `nodes: { api: { machine: ${handlerText(draft, 'run', [])}, count: 1 } }`,
    "inputs: { api: [{ event: { type: 'request' }, max: 2 }] }",
  )
  const sections = [
    `# Two runs of \`${draft.title}\``,
    `The function runs twice at once, with its calls in every order. The outcome must be one that it could also have\nif one run came after the other. The arguments and the ${data} are made up: change them to try other cases.`,
    ...(advice ? [advice] : []),
    cell(code.join('\n')),
    'In one process, the runs also share its memory and its connections:',
    cell(oneProcess),
  ]
  if (failing) {
    const stores = [
      ...(databaseText(failing) === databaseText(draft) ? [] : [`db: { machine: await ${databaseText(failing)} }`]),
      ...(cacheText(failing) === cacheText(draft) ? [] : [`cache: { machine: await ${cacheText(failing)} }`]),
    ]
    const text = variant(
      `name: 'Other ${data}'`,
      `nodes: { ${stores.join(', ').replaceAll('\n', '\n  ')}, api: { count: 1 } }`,
    )
    sections.push(`With these ${data}, even a single run fails. If they cannot occur, delete this cell.`, cell(text))
  }
  return withNamedIds(`${sections.join('\n\n')}\n`)
}

/** UUIDs are long, and hard to tell apart. */
function withNamedIds(text: string): string {
  const numbers = [1, 2, 3, 4].filter((number) => text.includes(`'${uuid(number)}'`))
  const lines = numbers.map((number) => `const id${number} = '${uuid(number)}'\n`).join('')
  return numbers
    .reduce((named, number) => named.replaceAll(`'${uuid(number)}'`, `id${number}`), text)
    .replace("/drivers'\n\n", (imports) => imports + lines)
}

const cell = (code: string): string => `\`\`\`ts protocol\n${code}\n\`\`\``
