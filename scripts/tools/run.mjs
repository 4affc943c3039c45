/** `node run.mjs TOOL ARGUMENTS...` runs biome, depcruise or knip, and installs it first if it is missing. */
import spawn from 'cross-spawn'
import { toolFile } from './tools.mjs'

const [tool, ...args] = process.argv.slice(2)
const file = toolFile('development', `.bin/${tool}`)
const { status, error } = spawn.sync(file, args, { stdio: 'inherit' })
if (error) console.error(error.message)
process.exitCode = status ?? 1
