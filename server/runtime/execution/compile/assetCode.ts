/** Code for imports of assets, such as images. It mimics what bundlers such as Vite provide. */
import { readFileSync } from 'node:fs'
import { basename, extname } from 'node:path'
import { readText } from '../../../../notebooks/format/index.js'
import { assetKindOf } from '../../language/project/assets.js'
import { CannotImport } from './importedNotebook.js'

/**
 * @param query what follows `?` in the import
 * @returns CommonJS code; `undefined` if the file is code itself
 */
export function assetCode(path: string, query: string): string | undefined {
  const text = () => readText(readFileSync(path), path)
  const asked = new URLSearchParams(query)
  const kind = assetKindOf(path)
  const name = basename(path)
  // The asset's URL has no folder, so that states which contain it are the same on every machine.
  const url = JSON.stringify(`/${name}`)
  const nothing = 'function () { return null }'
  if (asked.has('raw') || (asked.has('inline') && kind === 'style')) return exporting(JSON.stringify(text()))
  if (asked.has('url')) return exporting(url)
  if (asked.has('worker') || asked.has('sharedworker'))
    return exporting(`function () { ${failure(`${name} is a web worker, which only a browser can start.`)} }`)
  if (asked.has('react') || asked.has('component')) return exporting(nothing)
  if (extname(path) === '.json') return `module.exports = JSON.parse(${JSON.stringify(json(path, text()))})`
  if (/\.d\.[cm]?ts$/.test(path)) return ''
  const needsBundler = failure(
    `Only a bundler knows what ${name} exports. Move what the machine needs into a .ts file.`,
  )
  switch (kind) {
    case 'style':
      // A CSS module maps each class name to itself: `styles.button` is `'button'`.
      return `const classes = new Proxy({}, { get: (all, key) => typeof key === 'string' && !(key in all) ? key : all[key] })
        ${exporting('classes', 'return classes[key]')}`
    case 'url':
      return `${exporting(url)}; exports.ReactComponent = ${nothing}`
    case 'component':
      return exporting(nothing, needsBundler)
    case 'other':
      return exporting(undefined, needsBundler)
    default:
      return undefined
  }
}

/**
 * Source of a module whose default export is `value`.
 * @param others statement that runs when any other export is read; it finds that export's name in `key`
 */
function exporting(value: string | undefined, others?: string): string {
  const known = `exports.__esModule = true${value === undefined ? '' : `; exports.default = ${value}`}`
  if (others === undefined) return known
  // The proxy lets `then` through, because resolving a promise with the module reads that property.
  return `${known}; module.exports = new Proxy(exports, { get(all, key) {
    if (typeof key !== 'string' || key in all || key === 'then') return all[key]
    ${others} } })`
}

const failure = (message: string): string => `throw new Error(${JSON.stringify(message)})`

function json(path: string, text: string): string {
  try {
    JSON.parse(text)
    return text
  } catch (error) {
    throw new CannotImport(`${path} is not JSON: ${(error as Error).message}`)
  }
}
