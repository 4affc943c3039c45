/**
 * Cuts the compiler's declaration files down to what the public API needs. Nearly three quarters of them describe the
 * inside of the engines, and the language service would read those for every notebook. Unlike a rollup into one file,
 * this renames nothing, so messages name the types as the source does.
 */
import { existsSync, readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { dirname, join } from 'node:path'

// An import would first search all of TypeScript for the names of its exports, which takes a second.
const ts = createRequire(import.meta.url)('typescript')

/** Stands for all exports of a file, in the place of a name. */
const all = '*'

/**
 * @param entries paths of the declaration files whose exports are public
 * @returns the new texts of the needed files, by their paths
 */
export function usedDeclarations(entries) {
  const files = new Map()
  const kept = new Set()
  const fileAt = (path) => {
    if (!existsSync(path)) throw new Error(`${path} is missing: use "npm run build"`)
    if (!files.has(path)) files.set(path, parse(path))
    return files.get(path)
  }
  const targetOf = ({ path }, { text }) =>
    text.startsWith('.') ? fileAt(join(dirname(path), text.replace(/\.js$/, '.d.ts'))) : undefined

  /** Keeps what a name means in a file. @returns false if it means nothing there */
  function need(file, name) {
    if (!file) return true
    const parts = file.parts.filter((part) => (name === all ? part.isExported : part.name === name))
    for (const part of parts) keep(file, part)
    if (parts.length > 0) return true
    const star = file.parts.find((part) => part.name === all && offers(targetOf(file, part.from), name))
    if (star) kept.add(star.node)
    return star !== undefined && need(targetOf(file, star.from), name)
  }

  function offers(file, name) {
    const isOffer = (part) => (part.name === all ? offers(targetOf(file, part.from), name) : part.name === name)
    return file.parts.some((part) => part.isExported && isOffer(part))
  }

  function keep(file, part) {
    if (part.isFollowed) return
    part.isFollowed = true
    kept.add(part.node)
    if (part.from) need(targetOf(file, part.from), part.original)
    else follow(file, part.node)
  }

  // Every identifier counts, whatever its scope. That keeps a little too much, and never too little.
  function follow(file, node) {
    if (ts.isIdentifier(node)) need(file, node.text)
    if (ts.isImportTypeNode(node))
      need(targetOf(file, node.argument.literal), node.qualifier?.getFirstToken()?.text ?? node.qualifier?.text ?? all)
    ts.forEachChild(node, (child) => void follow(file, child))
  }

  for (const entry of entries) need(fileAt(entry), all)
  const texts = [...files].map(([path, { source }]) => [
    path,
    source.statements.map((each) => textOf(each, kept)).join(''),
  ])
  return new Map(texts.filter(([, text]) => text).map(([path, text]) => [path, `${text}\nexport {};\n`]))
}

function parse(path) {
  const source = ts.createSourceFile(path, readFileSync(path, 'utf8'), ts.ScriptTarget.Latest, true)
  return { path, source, parts: source.statements.flatMap(partsOf) }
}

/** The names that a statement declares, imports or exports, each with the node that stands for it. */
function partsOf(statement) {
  const from = statement.moduleSpecifier
  const isExported = ts.isExportDeclaration(statement) || /^export\b/.test(statement.getText())
  const listed = listIn(statement)?.elements
  if (listed)
    return listed.map((node) => {
      const original = (node.propertyName ?? node.name).text
      return { node, name: node.name.text, original, from, isExported }
    })
  const { importClause, exportClause, declarationList } = statement
  const named = from ? [importClause?.namedBindings ?? importClause ?? exportClause] : declarationList?.declarations
  return (named ?? [statement]).map((each) => ({
    node: statement,
    name: each?.name.text ?? all,
    original: all,
    from,
    isExported,
  }))
}

function listIn({ importClause, exportClause }) {
  const list = importClause?.namedBindings ?? exportClause
  return list?.elements && list
}

/** What is kept of a statement. */
function textOf(statement, kept) {
  const list = listIn(statement)
  if (!list) return kept.has(statement) ? statement.getFullText() : ''
  const names = list.elements.filter((each) => kept.has(each)).map((each) => each.getFullText())
  return names.length > 0 ? statement.getFullText().replace(list.getText(), () => `{${names.join(',')} }`) : ''
}
