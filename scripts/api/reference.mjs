/** `node scripts/api/reference.mjs` writes docs/api.md and docs/api from the source. */
import { writeFileSync } from 'node:fs'
import { join, relative } from 'node:path'
import { namespaces, topics, uses } from './contents.mjs'
import { docOf, exported, fieldsOf, isType, membersOf, signaturesOf, textOf, typesIn } from './source.mjs'

const root = join(import.meta.dirname, '../..')
const nameOf = (node) => node.name.getText()
const code = (text) => (text.includes('`') ? `\`\` ${text} \`\`` : `\`${text}\``)
const block = (text) => `\`\`\`js\n${text}\n\`\`\``
const paragraphs = (...texts) => texts.flat().filter(Boolean).join('\n\n')
const prose = (text) => text.replace(/\b[Dd]efault:/g, '**$&**')
const indented = (text) => text.replace(/\n(?=.)/g, '\n  ')

const values = new Map([...exported].filter(([, node]) => !isType(node)))
const functionsOf = (name) => (namespaces.includes(name) ? membersOf(values.get(name)) : [])

/** The types that get an entry, by name: those that are exported, and those that arguments are made of. */
const types = new Map([...exported].filter(([, node]) => isType(node)))
const ofArguments = new Set(
  [...values]
    .flatMap(([name, node]) => [node, ...functionsOf(name)])
    .flatMap(signaturesOf)
    .flatMap(({ parameters }) => parameters.flatMap(typesIn)),
)
for (const type of ofArguments) {
  // Some functions take a report, whose parts are not options.
  if (type.getSourceFile().fileName.includes('/server/common/report/')) continue
  if (!types.has(nameOf(type))) types.set(nameOf(type), type)
  // Its fields are hooks for the kernel, and lead to all the simulator's types.
  if (nameOf(type) === 'EmbeddingOptions') continue
  for (const inner of typesIn(type)) ofArguments.add(inner)
}
// An entry refers to its base types for their fields.
for (const { heritageClauses = [] } of types.values())
  for (const base of heritageClauses.flatMap((clause) => clause.types.flatMap(typesIn)))
    if (!types.has(nameOf(base))) types.set(nameOf(base), base)

function topicOf(typeName) {
  const file = relative(root, types.get(typeName).getSourceFile().fileName).replaceAll('\\', '/')
  return Object.keys(topics).findLast((topic) => topics[topic].sources.test(file))
}

const addressOf = (typeName) => `${topicOf(typeName)}.md#type-${typeName.toLowerCase()}`

/** A type as it is written, with links to the entries of the types in it. */
function linked(node) {
  const text = textOf(node)
  const names = typesIn(node)
    .filter((type) => types.get(nameOf(type)) === type)
    .map(nameOf)
  const link = (name, label = name) => `[${code(label)}](${addressOf(name)})`
  if (names.length === 0) return code(text)
  return names.length === 1 && text.startsWith(names[0])
    ? link(names[0], text)
    : `${code(text)} (${names.map((name) => link(name)).join(', ')})`
}

/** A destructured parameter has no name. */
const parameterName = ({ name }) => name.text ?? 'options'
const label = (node) =>
  `${node.dotDotDotToken ? '...' : ''}${parameterName(node)}${node.questionToken || node.initializer ? '?' : ''}`
const call = (name, { parameters }) => `${name}(${parameters.map(label).join(', ')})`

/** An object type needs no quoting if each of its fields gets a list item. */
const isListed = (type) => type.members?.length > 0 && type.members.every((member) => member.name && docOf(member).text)

/** A list item for a field, a method or a parameter. */
function item(node, text = docOf(node).text) {
  const head = node.parameters
    ? code(`${nameOf(node)}(${node.parameters.map(textOf).join(', ')})`)
    : [code(label(node)), node.type && !isListed(node.type) && linked(node.type)].filter(Boolean).join(': ')
  const initial = node.initializer && textOf(node.initializer)
  const { tagged } = docOf(node)
  const sentences = [
    text.replace(/[\w`]$/, '$&.'),
    initial && initial !== '{}' && !/default/i.test(text) && `Default: ${code(initial)}.`,
    ...tagged('example').map(exampleIn),
  ].filter(Boolean)
  const inner = [...tagged('param').map(describedItem), ...documentedFields(node.type)]
  return indented([`- ${[head, prose(sentences.join(' '))].filter(Boolean).join(' — ')}`, ...inner].join('\n'))
}

/** An example inside a list item. A blank line ends its code. */
function exampleIn({ text }) {
  const [source, ...rest] = text.split('\n\n')
  return source.includes('\n')
    ? `Example:\n${paragraphs(block(source), rest)}`
    : paragraphs(`Example: ${code(source)}`, rest)
}

const describedItem = ({ name, text }) => indented(`- ${code(name)}${text.startsWith(',') ? '' : ' — '}${prose(text)}`)
const documentedFields = (type) => fieldsOf(type).flatMap((field) => (docOf(field).text ? [item(field)] : []))

function valueEntry(name, node) {
  const signatures = signaturesOf(node)
  const docs = [node, ...signatures].map(docOf)
  const tagged = (tag) => docs.map((doc) => doc.tagged(tag)).find((tags) => tags.length > 0) ?? []
  const examples =
    tagged('example')
      .map(({ text }) => text)
      .join('\n') || uses[name]
  if (!examples && !namespaces.includes(name)) throw new Error(`Add an @example to the doc comment of ${name}.`)
  const parameters = signatures.flatMap((signature) => signature.parameters)
  const described = (parameter) => tagged('param').find((tag) => tag.name === parameterName(parameter))
  const items = [
    ...parameters.map((parameter) => item(parameter, described(parameter)?.text ?? '')),
    ...tagged('param').flatMap((tag) => (parameters.map(described).includes(tag) ? [] : [describedItem(tag)])),
    ...tagged('returns').map(({ text }) => indented(`- Returns ${text}`)),
    ...tagged('throws').map(({ text }) => indented(`- Throws ${text}`)),
  ]
  const calls = signatures.map((each) => `${code(call(name, each))}${each.type ? ` → ${linked(each.type)}` : ''}`)
  return paragraphs(
    `### \`${name}\``,
    [...new Set(calls)],
    [...new Set(docs.map(({ text }) => prose(text)))],
    [...new Set(items)].join('\n'),
    examples && block(examples),
    functionsOf(name).map((member) => valueEntry(`${name}.${nameOf(member)}`, member)),
  )
}

function typeEntry(name) {
  const node = types.get(name)
  const bases = node.heritageClauses?.flatMap((clause) => clause.types.map(linked))
  const fields = node.members?.map((member) => (member.name?.text ? item(member) : `- ${linked(member)}`))
  return paragraphs(
    `### type \`${name}\``,
    prose(docOf(node).text),
    exported.get(name) !== node && '*Not exported by name.*',
    bases && `Also has the fields of ${bases.join(' and ')}.`,
    node.type && linked(node.type),
    (fields ?? documentedFields(node)).join('\n'),
  )
}

const exportsOf = (topic) => topics[topic].exports.match(/\S+/g) ?? []
const listed = Object.keys(topics).flatMap(exportsOf)
const misplaced = [...values.keys(), ...listed].filter((name) => values.has(name) !== listed.includes(name))
if (misplaced.length > 0) throw new Error(`Add to scripts/api/contents.mjs, or remove: ${misplaced.join(', ')}`)

const notice = '<!-- Generated from the doc comments by `node scripts/api/reference.mjs`. Do not edit. -->'
const page = (...texts) => `${paragraphs(notice, ...texts)}\n`

function row(topic) {
  const links = exportsOf(topic).map((name) => `[${code(name)}](api/${topic}.md#${name.toLowerCase()})`)
  return `| [${topics[topic].title}](api/${topic}.md) | ${links.join(', ') || 'only types'} |`
}

const index = page(
  '# API reference',
  `Everything that \`protocol-notebook\` exports. The most used options are those of
[\`protocol\`](api/${addressOf('Definition')}), of [a role](api/${addressOf('Role')}), of
[\`check\`](api/${addressOf('CheckOptions')}) and of [a scenario](api/${addressOf('ScenarioOptions')}).
\`always\`, \`eventually\` and the other [kinds of properties](api/${addressOf('PropertyKinds')}) are not imported:
\`properties\` receives them.`,
  ['| topic | exports |', '|---|---|', ...Object.keys(topics).map(row)].join('\n'),
  "The type parameter `R` is usually the protocol's machines by role, `P` its property names, and `S` its global state.",
)

function topicPage(topic) {
  const entries = exportsOf(topic).map((name) => valueEntry(name, values.get(name)))
  const typeNames = [...types.keys()].filter((name) => topicOf(name) === topic)
  return page(
    `# API: ${topics[topic].title}`,
    'Part of the [API reference](../api.md).',
    entries.length > 0 && ['## Exports', ...entries],
    '## Options and other types',
    typeNames.sort().map(typeEntry),
  )
}

/** The text of each page, by its path from the root. */
export const pages = {
  'docs/api.md': index,
  ...Object.fromEntries(Object.keys(topics).map((topic) => [`docs/api/${topic}.md`, topicPage(topic)])),
}

if (process.argv[1] === import.meta.filename) {
  for (const [file, text] of Object.entries(pages)) writeFileSync(join(root, file), text)
}
