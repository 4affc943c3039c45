/** Installs packages on demand, so that `npm ci` leaves them out. */
import crypto from 'node:crypto'
import fs from 'node:fs'
import path from 'node:path'
import spawn from 'cross-spawn'

/** Runs `npm ci` in a folder the first time, and whenever its lock file has changed. */
export function installModules(folder, what, finish = () => {}) {
  const stamp = path.join(folder, 'node_modules', '.installed-lock')
  const lock = crypto
    .createHash('sha256')
    .update(fs.readFileSync(path.join(folder, 'package-lock.json')))
    .digest('hex')
  if (fs.existsSync(stamp) && fs.readFileSync(stamp, 'utf8') === lock) return
  console.log(`Installing ${what} ...`)
  run('npm', ['ci', '--prefer-offline', '--loglevel=error'], folder)
  finish()
  fs.writeFileSync(stamp, lock)
}

/** Runs a command, and throws if it fails. */
export function run(command, args, cwd, env = {}) {
  const { status, error } = spawn.sync(command, args, {
    cwd,
    env: { ...process.env, ...env },
    stdio: ['ignore', 'inherit', 'inherit'],
  })
  if (status !== 0)
    throw new Error(`"${command} ${args.join(' ')}" failed in ${cwd}: ${error?.message ?? `exit code ${status}`}`)
}
