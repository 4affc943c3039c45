/**
 * Finds code that asks whether it runs in a browser. Such a test often runs when its file loads, before anything could
 * watch it. So the text of the files is searched, and a false alarm only adds an assumption to a report.
 */
import { readFileSync, statSync } from 'node:fs'
import { builtinModules, createRequire } from 'node:module'
import { dirname, resolve } from 'node:path'
import { encodingOf } from '../../../notebooks/format/encoding.js'
import { getOrMake } from '../../common/util/collections.js'
import { unlessThrown } from '../../common/util/errors.js'
import { loadedUrls } from './inspector.js'
import { isOfEngine, pathOfScript } from './scripts.js'

const name = '(window|document|navigator|localStorage|sessionStorage)'
const global = String.raw`\b(?:globalThis|global)\b`
const patterns = (...sources: string[]): RegExp => new RegExp(sources.join('|'), 'g')

const tests = patterns(
  String.raw`\btypeof\s*\(?${name}\)?\s*[!=<>]`,
  String.raw`[!=]=\s*typeof\s*\(?${name}\b(?![.[])`,
  String.raw`${global}(?:\s+as\s[^)]*\))?(?:\??\.|\[['"])${name}\b`,
  String.raw`['"]${name}['"]\s*in\s*${global}`,
)
/** The global object is stored or returned, so a member of anything may be one of its members. */
const alias = new RegExp(String.raw`(?:[=>?:|&]|\breturn)\s*\(?${global}(?!\s*\??[.[])`)
const page = '(window|document)'
const members = patterns(
  String.raw`(?<!context|event)(?:\.${page}\b|\[['"]${page}['"]\])`,
  String.raw`['"]${page}['"]\s*(?:in\b|\))`,
  String.raw`[{,]\s*${page}\b[^{}]{0,200}\}\s*=[^=>]`,
)
/** The keys with which code asks the global object, other than after a dot. */
const keys = patterns(
  String.raw`${global}(?:\s+as\s[^)]*\))?(?:\?\.)?\[([^\]]+)\]`,
  String.raw`(?<!\S)(\S+)\s+in\s+${global}`,
  String.raw`\b(?:get|has|hasOwn|call|getOwnPropertyDescriptor)\(\s*${global}\s*,\s*([^)]+)\)`,
)
const quotedNames = patterns(`['"\`]${name}['"\`]`)
/** The code of a kernel has `__import` and `__require`. */
const imports = /\b(?:from|_*import|_*require)\s*\(?\s*['"]([^'"\n]+)['"]/g
const typeImports = /\b(?:im|ex)port\s+type\s[^'"]*['"][^'"]*['"]/g

/** Packages whose tests no machine depends on. */
const unrelated = /^(?:xstate|protocol-notebook|@?vitest|@?jest|mocha|chai|ava|tslib)(?:\/|$)|^node:/

interface Scan {
  readonly tested: readonly string[]
  readonly hasAlias: boolean
  /** What it would test if it had an alias of the global object. */
  readonly members: readonly string[]
  /** Does it ask the global object for a name that its text does not show? */
  readonly computesName: boolean
  readonly specifiers: readonly string[]
}

const found = (text: string, pattern: RegExp): string[] => [
  ...new Set(Array.from(text.matchAll(pattern), (match) => match.slice(1).find(Boolean)!)),
]

function scan(text: string): Scan {
  const asked = found(text, keys)
  const computed = asked.filter((key) => !/^(Symbol\b|\W*(['"])[\w$]*\2$)/.test(key))
  const named = found(computed.length > 0 ? text : asked.join(), quotedNames)
  const symbols = found(computed.length > 0 ? text : '', /([\w$]+)\s*=\s*Symbol\b/g)
  return {
    tested: [...found(text, tests), ...named],
    hasAlias: alias.test(text),
    members: found(text, members),
    computesName: named.length === 0 && computed.some((key) => !symbols.includes(key)),
    specifiers: found(text.replace(typeImports, ''), imports).filter(
      (specifier) => !unrelated.test(specifier) && !builtinModules.includes(specifier),
    ),
  }
}

/** Those of the latest call, because each check of a notebook asks about the same cells. */
let scansByText = new Map<string, Scan>()
const scansByPath = new Map<string, Scan>()
/** By importer and specifier. The answer is final, because the importer has loaded what it needs. */
const pathsByImport = new Map<string, readonly string[]>()

/**
 * The globals of a browser for which some code, or what it imports, tests.
 *
 * @param texts code that a kernel has loaded. All files of the project that it imports must be among it.
 * @param stack has the files of a Node program from which to start
 */
export function browserTestsIn(texts: readonly string[], stack: string): string[] {
  let loaded: readonly string[] | undefined
  const pathsOf = (specifier: string, importer = '') =>
    getOrMake(pathsByImport, `${importer} ${specifier}`, () => pathsFor(specifier, (loaded ??= loadedPaths())))
  scansByText = new Map(texts.map((text) => [text, scansByText.get(text) ?? scan(text)]))
  const scans = [...scansByText.values()]
  const packages = scans.flatMap(({ specifiers }) => specifiers.filter(mayNamePackage))
  const paths = new Set(packages.flatMap((each) => pathsOf(each)).filter(isInstalled))
  for (const [, url] of texts.length > 0 ? [] : stack.matchAll(/^\s+at (?:.*? \(|async )?(.+?):\d+:\d+\)?$/gm))
    if (!isInstalled(url)) paths.add(pathOfScript(url))
  const tested = new Set<string>()
  for (const path of paths) {
    if (isOfEngine(path)) continue
    const ofFile = getOrMake(scansByPath, path, () => scan(isFile(path) ? loadedCode(readFileSync(path)) : ''))
    if (!isInstalled(path)) scans.push(ofFile)
    else for (const each of testedBy([ofFile])) tested.add(each)
    for (const specifier of ofFile.specifiers) {
      if (!specifier.startsWith('.')) for (const each of pathsOf(specifier, path)) paths.add(each)
      else if (!isInstalled(path)) paths.add(fileAt(resolve(dirname(path), specifier)))
    }
  }
  // Packages look up all kinds of globals in this way, and spell out those of a browser.
  if (scans.some(({ computesName }) => computesName)) tested.add('window')
  return [...new Set([...tested, ...testedBy(scans)])].sort()
}

/** Neither a relative path nor a cell does, which saves listing all scripts. */
const mayNamePackage = (specifier: string): boolean => !/^\.\.?\/|^[^/]*:/.test(specifier)

/** One file of a project may export its alias to another. */
function testedBy(scans: readonly Scan[]): string[] {
  const hasAlias = scans.some((each) => each.hasAlias)
  return scans.flatMap((each) => (hasAlias ? [...each.tested, ...each.members] : each.tested))
}

/** V8 forgets a CommonJS file that has left no function behind. */
const loadedPaths = (): string[] =>
  [...loadedUrls(), ...Object.keys(createRequire(import.meta.url).cache)].map(pathOfScript)

/** The loaded files of a package. Another specifier is an alias, such as `@/env`, whose last part names the file. */
function pathsFor(specifier: string, loaded: readonly string[]): string[] {
  const parts = specifier.split('/')
  const folder = `/node_modules/${parts.slice(0, specifier.startsWith('@') ? 2 : 1).join('/')}/`
  const ofPackage = loaded.filter((path) => path.includes(folder))
  if (ofPackage.length > 0) return ofPackage
  const stem = `/${withoutExtension(parts.at(-1)!).replace(/^[#~]/, '')}`
  const isNamed = (path: string) => withoutExtension(path).endsWith(stem) || path.includes(`${stem}/`)
  return loaded.filter((path) => !isInstalled(path) && isNamed(path))
}

const isInstalled = (path: string): boolean => /[\\/]node_modules[\\/]/.test(path)

const withoutExtension = (path: string): string => path.replace(/\.[cm]?[jt]sx?$/, '')

const extensions = ['.ts', '.tsx', '.mts', '.cts', '.js', '.jsx', '.mjs', '.cjs']

function fileAt(path: string): string {
  const candidates = [withoutExtension(path), `${path}/index`].flatMap((stem) => extensions.map((end) => stem + end))
  return [path, ...candidates].find(isFile) ?? path
}

function isFile(path: string): boolean {
  // Node's permission model may forbid it.
  return unlessThrown(() => statSync(path, { throwIfNoEntry: false })?.isFile()) ?? false
}

/** Unlike `readText`, accepts invalid bytes, as Node.js did when it loaded the file. */
const loadedCode = (bytes: Uint8Array): string => new TextDecoder(encodingOf(bytes)).decode(bytes)
