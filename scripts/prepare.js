/**
 * npm runs this when the packages of this folder are installed. If another project installs Protocol Notebook from a
 * clone, npm installs them there, too, and then makes its package of what this builds. `npm ci` only installs: who
 * works on the project builds what is needed.
 */
import { spawnSync } from 'node:child_process'
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { repository } from './locations.mjs'

const isBuilt = existsSync(join(repository, 'dist'))
if (!isBuilt && process.env.npm_command !== 'ci') {
  const { status } = spawnSync('npm run --silent prepack', { shell: true, stdio: 'inherit', cwd: repository })
  process.exitCode = status ?? 1
}
