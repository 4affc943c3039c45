/**
 * `node setUp.mjs NEED...` installs what tests need, before any of them runs. It downloads nothing while the user has
 * something to install, and prints nothing if all is there.
 */
import path from 'node:path'
import { installed } from '../../../scripts/install.mjs'
import { repository } from '../../../scripts/locations.mjs'
import { needs } from './needs.mjs'

try {
  const wanted = new Map(
    process.argv
      .slice(2)
      .flatMap(installationsOf)
      .map((each) => [each.folder, each]),
  )
  const missing = [...wanted.values()].filter((each) => !each.isInstalled())
  const obstacles = new Set(missing.flatMap((each) => each.obstacles?.() ?? []))
  if (obstacles.size > 0) throw new Error(['These tests cannot be set up yet:', ...obstacles].join('\n  '))
  if (missing.length > 0) announce(missing)
  for (const each of missing) installed(each)
} catch (error) {
  console.error(error.message)
  process.exitCode = 1
}

function installationsOf(name) {
  if (Object.hasOwn(needs, name)) return needs[name].installs
  throw new Error(`"${name}" is unknown. Choose from ${Object.keys(needs).join(', ')}.`)
}

function announce(missing) {
  const total = missing.reduce((sum, { megabytes }) => sum + megabytes, 0)
  const width = Math.max(...missing.map(({ what }) => what.length))
  console.log(`These tests need about ${total} MB, installed once into ${repository}:`)
  for (const { what, megabytes, folder } of missing)
    console.log(`${String(megabytes).padStart(6)} MB  ${what.padEnd(width)}  ${path.relative(repository, folder)}`)
}
