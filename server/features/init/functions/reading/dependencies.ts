/** What a function needs besides its stores: modules that may not work in a check, and environment variables. */
import { isBuiltin } from 'node:module'
import { basename, dirname, join } from 'node:path'
import ts from 'typescript'
import { standInsByImport } from '../../../../common/editor/handlerNotebook.js'
import { getOrMake } from '../../../../common/util/collections.js'
import { findImport } from '../../../../runtime/language/project/findImport.js'
import { foldersFrom } from '../../../../runtime/language/project/packageManager.js'
import { type Draft, objectText, type Replacement, type Template } from '../draft.js'
import { hashMark, isHasher, isSecret, secret } from '../names.js'
import { requiredBy, standInsBehind } from './fileHandlers.js'
import { isOfProject } from './reach.js'
import { Use, type Uses } from './uses.js'
import type { Values } from './values.js'

/** Packages that only compute, or whose part in a race is what a check is for. */
const essential =
  /^(drizzle-|kysely|@prisma\/|zod|valibot|yup|joi|uuid|nanoid|date-fns|dayjs|lodash|decimal|express|http-|next\/server|@nestjs\/common|redlock|rate-limiter|async-|p-)/

const aboutSessions = /auth(?!ors?(\b|[^i]))|session|current.?user|jwt/i
const demanding =
  /^(require|ensure|assert|verify|validate|check|has)\w*(user|admin|role|permission|access|token|signature|key)$/i
const writing = /^(create|insert|add|save|store|update|set|delete|remove|revoke|invalidate|register|rotate|consume)/

/** Does an export only authenticate or authorise the caller? */
const isGuard = (path: string, key = ''): boolean =>
  !writing.test(key) && (aboutSessions.test(`${basename(path)} ${key}`) || demanding.test(key))

/** A function that only rejects arguments. Made-up ones may never get past it. */
const validating = /^(validate|assert|ensure|verify)[A-Z_]/

/** Stand-ins that hash fast and without salt. A hash that they have not made is a made-up one, which fits any text. */
function hashingText(specifier: string, name: string): Template | undefined {
  const hash = `\`${hashMark}\${text}\``
  const start = name.endsWith('Sync') ? '' : 'async '
  const parameters = specifier.includes('argon2') ? 'hash: string, text: string' : 'text: string, hash: string'
  if (/^hash(Sync)?$/.test(name)) return `${start}(text: string) => ${hash}`
  if (!/^(compare|verify)(Sync)?$/.test(name)) return undefined
  return `${start}(${parameters}) => hash === ${hash} || !/^${hashMark}/.test(hash)`
}

const acting = /^(node:)?(fs|net|tls|https?|http2|dns|child_process|worker_threads)\b/

/** Does a file of the project lead to a package or a part of Node.js that may not work in a check? */
function mayActOutside(path: string, seen = new Set<string>()): boolean {
  if (seen.has(path)) return false
  seen.add(path)
  const text = ts.sys.readFile(path) ?? ''
  if (/\bfetch\(/.test(text)) return true
  return ts.preProcessFile(text, true, true).importedFiles.some(({ fileName: specifier }) => {
    if (isBuiltin(specifier)) return acting.test(specifier)
    const found = findImport(specifier, path)
    return found.kind === 'file' ? mayActOutside(found.path, seen) : !essential.test(specifier)
  })
}

interface Imported {
  readonly specifier: string
  /** `undefined` for the whole module. */
  readonly key: string | undefined
}

function importedBy(node: ts.Node): Imported | undefined {
  const part = ts.isImportSpecifier(node) || ts.isBindingElement(node) ? (node.propertyName ?? node.name) : undefined
  const statement = ts.findAncestor(node, ts.isImportDeclaration)
  const variable = ts.isBindingElement(node) ? node.parent.parent : node
  const required = ts.isVariableDeclaration(variable) && variable.initializer && requiredBy(variable.initializer)
  const specifier = statement ? (statement.moduleSpecifier as ts.StringLiteral).text : required
  return specifier ? { specifier, key: ts.isImportClause(node) ? 'default' : part?.getText() } : undefined
}

/** For each module that could be replaced, the exports that the function would need of it. Files come first. */
export function replacementsFor(uses: Uses, values: Values): Replacement[] {
  const { reach } = uses
  const modules = new Map<string, { use: Use; types: Map<string, ts.Type>; words: Set<string> }>()
  /** The files of which the function needs something as it is. */
  const needed = new Set<string>()
  for (const declaration of reach.declarations) {
    const { fileName } = declaration.getSourceFile()
    const { specifier, key } = importedBy(declaration) ?? {}
    if (!specifier || isBuiltin(specifier) || essential.test(specifier) || specifier in standInsByImport) continue
    const found = findImport(specifier, fileName)
    const path = found.kind === 'file' ? found.path : undefined
    const hasStore = standInsBehind(specifier, fileName).length > 0
    if (path && (/generated|schema/.test(specifier) || path === values.clients.file.fileName)) continue
    const name = path ? values.clients.specifierOf(path) : specifier
    const mayHinder = (file: string) =>
      !/[a-z](Error|Exception)$/.test(key ?? '') && (validating.test(key ?? '') || mayActOutside(file))
    if (path && !isGuard(path, key) && (hasStore || !mayHinder(path))) {
      needed.add(name)
      continue
    }
    const module = getOrMake(modules, name, () => ({ use: new Use(), types: new Map(), words: new Set([specifier]) }))
    uses.ofDeclared(declaration, key ? module.use.field(key) : module.use)
    const local = (declaration as ts.NamedDeclaration).name
    if (key && local) module.types.set(key, reach.checker.getTypeAtLocation(local))
    for (const word of [local?.getText(), path && basename(path)]) if (word) module.words.add(word)
  }
  const isCalled = (use: Use): boolean => use.result !== undefined || [...use.fields.values()].some(isCalled)
  const all = [...modules].flatMap(([specifier, { use, types, words }]) => {
    if (!isCalled(use) || (needed.has(specifier) && use.fields.size === 0)) return []
    const exportsOf = ({ fields }: Use): Template =>
      objectText([...fields].map(([name, each]) => [name, hashingOf(name, each) ?? madeUp(name, each)]))
    const hashingOf = (name: string, each: Use) =>
      isHasher(specifier) ? (name === 'default' ? exportsOf(each) : hashingText(specifier, name)) : undefined
    const madeUp = (name: string, each: Use) =>
      values.of(each.as.has('constructor') ? undefined : types.get(name), { name, use: each, depth: 1 })
    return { specifier, exports: exportsOf(use), keepsRest: needed.has(specifier), words: [...words] }
  })
  return all.sort((a, b) => Number(b.specifier.startsWith('.')) - Number(a.specifier.startsWith('.')))
}

const examples = ['.env.example', '.env.sample', '.env.template', '.env.local.example', 'example.env']

const addresses = {
  postgres: /(DATABASE|POSTGRES|PG|DB)\w*_(UR[LI]|CONNECTION(_STRING)?$)|^CONNECTION_STRING/,
  redis: /REDIS(?!_REST)\w*_(UR[LI]|CONNECTION_STRING)/,
}

/** The variables that the project's files read without a fallback, or that a schema of them names. No `.env` is read. */
export function variablesFor(
  program: ts.Program,
  file: ts.SourceFile,
  secrets: ReadonlySet<string>,
): Pick<Draft, 'variables' | 'environment' | 'loadsEnvFile'> {
  const texts = program
    .getSourceFiles()
    .filter(isOfProject)
    .map(({ text }) => text)
    .filter((text) => /process\.(env|loadEnvFile)|env\w*\(['"]/i.test(text))
  const direct = /\benv(?:\.|\[['"])([A-Z][A-Z\d_]+)\b(?:['"]\])?(?!['"]|\s*(?:(?:\|\||\?\?)(?!\s*(?:''|""|!))|[=!]=))/g
  const listed = /(?:^\s*|[({,]\s*['"]?)([A-Z][A-Z\d]*_[A-Z\d_]+|PORT)\b(?!.*\b(?:default|optional)\b)/gm
  const asked = /(?:env|require|get)\w*\(\s*['"]([A-Z][A-Z\d_]+)['"]\s*\)/gi
  const keys = /^\s*([A-Z]{3,}):(?!.*\b(?:default|optional)\b)/gm
  const names = texts.flatMap((text) => [
    ...[...text.matchAll(asked)].filter(([, name]) => name === name.toUpperCase()),
    ...text.matchAll(direct),
    ...(/process\.env(\[\w|[^.[])/.test(text) ? [...text.matchAll(listed), ...text.matchAll(keys)] : []),
  ])
  const example = foldersFrom(dirname(file.fileName))
    .flatMap((folder) => examples.map((name) => ts.sys.readFile(join(folder, name))))
    .find(Boolean)
  const valueFor = (name: string): string => {
    if (addresses.postgres.test(name)) return 'postgres://localhost/app'
    if (addresses.redis.test(name)) return 'redis://localhost'
    if (name === 'NODE_ENV') return 'production'
    if (isSecret(name)) return secret
    const given = new RegExp(`^${name}=["']?([^\\s"'#]+)`, 'm').exec(example ?? '')?.[1]
    if (given) return given
    if (/UR[LI]|ORIGIN|ENDPOINT/.test(name)) return 'https://example.com'
    return /HOST/.test(name) ? 'localhost' : /EMAIL|FROM/.test(name) ? 'ann@example.com' : '1000'
  }
  const all = [...new Set([...names.map(([, name]) => name), ...secrets])].filter(
    (name) => !/^(NODE_(?!ENV)|PATH$|HOME$|PROTOCOL_NOTEBOOK)/.test(name),
  )
  return {
    loadsEnvFile: texts.some((text) => text.includes('process.loadEnvFile')),
    variables: Object.fromEntries(all.map((name) => [name, valueFor(name)])),
    environment: all.filter((name) => secrets.has(name) || addresses.postgres.test(name) || addresses.redis.test(name)),
  }
}
