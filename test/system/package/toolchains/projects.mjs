/** Projects that install the package with a real package manager. They need the registry, and a build in dist/. */
import assert from 'node:assert/strict'
import { spawnSync } from 'node:child_process'
import fs from 'node:fs'
import path from 'node:path'
import { after } from 'node:test'
import { repository, scratchFolder } from '../../../../scripts/locations.mjs'
import { installToolchains } from '../../../support/host/install.mjs'

installToolchains()

const scratch = scratchFolder('protocol-notebook-toolchains')
after(() => fs.rmSync(scratch, { recursive: true, force: true, maxRetries: 3 }))

const env = {
  ...process.env,
  NODE_TEST_CONTEXT: undefined,
  PATH: path.join(import.meta.dirname, 'node_modules/.bin') + path.delimiter + process.env.PATH,
  XDG_CACHE_HOME: path.join(scratch, 'cache'),
  DENO_NO_UPDATE_CHECK: '1',
  YARN_ENABLE_IMMUTABLE_INSTALLS: 'false',
  YARN_ENABLE_TELEMETRY: 'false',
  YARN_GLOBAL_FOLDER: path.join(scratch, 'yarn'),
}

export class Project {
  /** @param files texts, or values for JSON, by their paths */
  constructor(name, files) {
    this.folder = path.join(scratch, name)
    this.write(files)
  }

  file(name) {
    return path.join(this.folder, name)
  }

  write(files) {
    for (const [name, content] of Object.entries(files)) {
      fs.mkdirSync(path.dirname(this.file(name)), { recursive: true })
      fs.writeFileSync(this.file(name), typeof content === 'string' ? content : JSON.stringify(content))
    }
  }

  /** @returns the exit code, and stdout followed by stderr */
  run(command, ...args) {
    const { status, stdout, stderr } = spawnSync(command, args, { cwd: this.folder, env, encoding: 'utf8' })
    return { code: status, text: stdout + stderr }
  }

  /** @returns the output of a command that must succeed */
  output(command, ...args) {
    const { code, text } = this.run(command, ...args)
    assert.equal(code, 0, text)
    return text
  }
}

const packing = new Project('packed', { 'package.json': {} })
env.YARN_NPM_REGISTRY_SERVER = packing.output('npm', 'config', 'get', 'registry', '--loglevel=error').trim()
export const tarball = packing.file(packing.output('npm', 'pack', repository, '--ignore-scripts', '--silent').trim())

/** A CLI that no project has installed. */
export const outsideCli = path.join(repository, 'dist/cli.js')

export const notebook = (...cells) => cells.map((cell) => `\`\`\`ts protocol\n${cell}\n\`\`\`\n`).join('\n')

/** Waits until an editor shows errors in the first cell of an open notebook, and returns their messages. */
export async function problemsIn(editor, opened) {
  for (;;) {
    const diagnostics = await editor.diagnostics(opened.cell(0), 1)
    editor.forget()
    const errors = diagnostics.filter(({ severity }) => severity === 1)
    if (errors.length > 0) return errors.map(({ message }) => message)
  }
}
