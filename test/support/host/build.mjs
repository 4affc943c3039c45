/**
 * Builds what the tests run, from one bundling: the production dist/ and the VSIX. With `--release`, the VSIX is also
 * compressed and searched for secrets, which takes longer than the build.
 */
import { spawnSync } from 'node:child_process'
import fs from 'node:fs'
import { parseArgs } from 'node:util'
import { repository } from '../../../scripts/locations.mjs'
import { vsixFile } from '../../../scripts/vsix.mjs'

const { release } = parseArgs({ options: { release: { type: 'boolean' } } }).values
fs.rmSync(vsixFile(), { force: true }) // so that no old package is tested
const args = ['scripts/package.mjs', '--library', ...(release ? [] : ['--local'])]
process.exitCode = spawnSync(process.execPath, args, { cwd: repository, stdio: 'inherit' }).status ?? 1
