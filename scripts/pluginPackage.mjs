/** TypeScript's server loads a plugin only from the extension's `node_modules`, by the name of a package. */
import fs from 'node:fs'
import path from 'node:path'

/** Writes that package into a copy of the extension, as its only dependency. */
export function addPluginPackage(extension) {
  const manifestFile = path.join(extension, 'package.json')
  const manifest = JSON.parse(fs.readFileSync(manifestFile, 'utf8'))
  const [{ name }] = manifest.contributes.typescriptServerPlugins
  const { version } = manifest
  const folder = path.join(extension, 'node_modules', name)
  fs.mkdirSync(folder, { recursive: true })
  fs.writeFileSync(path.join(folder, 'package.json'), JSON.stringify({ name, version }))
  fs.writeFileSync(
    path.join(folder, 'index.js'),
    "module.exports = require('../../dist/typescript-plugin.cjs').plugin\n",
  )
  // All other packages are in the bundles.
  for (const field of ['devDependencies', 'optionalDependencies', 'peerDependencies', 'workspaces', 'overrides'])
    delete manifest[field]
  fs.writeFileSync(manifestFile, JSON.stringify({ ...manifest, dependencies: { [name]: version } }, null, 2))
}
