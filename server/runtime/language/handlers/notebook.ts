/** Writes the first notebook for a function: two runs at once, with the property left for the user. */
import { basename, dirname, extname, join, relative, sep } from 'node:path'
import ts from 'typescript'
import type { FileText } from '../../../common/wire/editor/handlerNotebook.js'
import { quotedText } from '../../../common/wire/text/source.js'
import { handlersIn } from './fileHandlers.js'
import { schemaFor } from './schema.js'

export function notebookFor(file: FileText, name: string): FileText | undefined {
  const handler = handlersIn(file).find((each) => each.name === name)
  if (!handler) return undefined
  const folder = dirname(file.path)
  const stem = basename(file.path, extname(file.path))
  const title = name === 'default' ? stem : name
  const hasSql = handler.standIns.has('postgres')
  const makers = [...handler.standIns].sort()
  const services = makers.map((maker) => (maker === 'postgres' ? 'db' : 'cache'))
  const given = `{ ${services.join(', ')} }`
  const call = `app.${name}(${handler.code.parameters.map((each) => argumentFor(each, name)).join(', ')})`
  const example = hasSql
    ? '({ db }) => db[0].context.tables.orders.length <= 1'
    : "({ cache }) => cache[0].context.values.orders === '2'"
  const code = [
    "import { check, fromAsync, protocol } from 'protocol-notebook'",
    `import { ${makers.join(', ')}, withDrivers } from 'protocol-notebook/drivers'`,
    '',
    ...(hasSql ? databaseIn(folder) : []),
    ...(handler.standIns.has('redis') ? ['const cache = await redis({})'] : []),
    `const app = await withDrivers(${given}, () => import(${quotedText(`./${basename(file.path)}`)}))`,
    `const api = fromAsync(${given}, () => ${call}, { atStart: true })`,
    '',
    'await check(protocol({',
    `  name: ${quotedText(`Two runs of ${title}`)},`,
    `  nodes: { ${services.map((each) => `${each}: { machine: ${each} }`).join(', ')}, api: { machine: api, count: 2, now: 1e12 } },`,
    '  properties: ({ quiescent }) => ({',
    `    // 'ends well': quiescent(${example}),`,
    '  }),',
    '}))',
  ]
  const text = `# Two runs of \`${title}\`

The check runs the function twice at once, with its calls in every order. Before you run it:

1. Fill in the ${hasSql ? '`rows`' : 'keys'} that the function should find, and correct its arguments.
2. Write the property: what must be true when both runs have ended?

\`\`\`ts protocol
${code.join('\n')}
\`\`\`
`
  return { path: join(folder, `${stem}${title === stem ? '' : `.${name}`}.protocol.md`), text }
}

function databaseIn(folder: string): string[] {
  const schema = schemaFor(folder)
  const path = schema ? relative(folder, schema).replaceAll(sep, '/') : 'schema.sql'
  return [
    ...(schema ? [] : ['// No migrations in SQL were found. Write this file with: pg_dump --schema-only']),
    `const db = await postgres({ schema: ${quotedText(path.startsWith('../') ? path : `./${path}`)}, rows: {} })`,
  ]
}

const argumentFor = ({ name, type, initializer }: ts.ParameterDeclaration, handler: string): string =>
  initializer ? 'undefined' : sampleOf(type, ts.isIdentifier(name) ? name.text : '', handler)

/** Some value of a type, as far as its syntax tells. */
function sampleOf(type: ts.TypeNode | undefined, name: string, handler: string, depth = 0): string {
  const members = type && depth < 3 && membersOf(type)
  if (members) {
    const needed = members.filter(ts.isPropertySignature).filter(({ questionToken }) => !questionToken)
    const fields = needed.map(
      ({ name, type }) => `${name.getText()}: ${sampleOf(type, name.getText(), handler, depth + 1)}`,
    )
    return fields.length > 0 ? `{ ${fields.join(', ')} }` : '{}'
  }
  if (type && ts.isUnionTypeNode(type)) return sampleOf(type.types[0], name, handler, depth)
  if (type && ts.isLiteralTypeNode(type)) return type.getText()
  if (type && ts.isArrayTypeNode(type)) return `[${sampleOf(type.elementType, name, handler, depth + 1)}]`
  const sent = /^(POST|PUT|PATCH)$/.test(handler) ? `, { method: '${handler}', body: '{}' }` : ''
  const samples = new Map([
    ['string', "'1'"],
    ['number', '1'],
    ['bigint', '1n'],
    ['boolean', 'true'],
    ['Date', 'new Date()'],
    ['Request', `new Request('https://localhost/'${sent})`],
  ])
  return samples.get(type?.getText() ?? '') ?? `undefined /* ${name || 'fill in'} */`
}

/** Of an object type that is written here, or declared in the same file. */
function membersOf(type: ts.TypeNode): readonly ts.TypeElement[] | undefined {
  if (ts.isTypeLiteralNode(type)) return type.members
  for (const each of type.getSourceFile().statements) {
    if (ts.isInterfaceDeclaration(each) && each.name.text === type.getText()) return each.members
    if (ts.isTypeAliasDeclaration(each) && each.name.text === type.getText() && ts.isTypeLiteralNode(each.type))
      return each.type.members
  }
  return undefined
}
