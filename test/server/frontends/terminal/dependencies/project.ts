/** Projects on disk whose notebooks get a number in all the ways in which one file can depend on another. */
import { execFileSync } from 'node:child_process'
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  realpathSync,
  renameSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'

export const notebook = (...cells: string[]) => cells.map((text) => `\`\`\`ts protocol\n${text}\n\`\`\`\n`).join('\n')

/** The current folder, until it is removed. Its first commit makes it a Git repository. */
export class Project {
  readonly #before = process.cwd()
  readonly top = realpathSync(mkdtempSync(join(tmpdir(), 'protocol-notebook-')))
  /** Folders of the repository and its submodules, the innermost first. */
  readonly #repositories = ['.']

  constructor() {
    mkdirSync(join(this.top, 'repository'))
    process.chdir(join(this.top, 'repository'))
    this.write('.gitignore', 'node_modules\ngenerated\n')
  }

  /** A repository within another one becomes its submodule. */
  repository(folder: string): void {
    mkdirSync(folder, { recursive: true })
    this.git('-C', folder, 'init', '--initial-branch=main')
    this.#repositories.unshift(folder)
  }

  git(...args: string[]): void {
    const settings = ['user.name=test', 'user.email=test@localhost', 'commit.gpgsign=false']
    execFileSync('git', [...settings.flatMap((each) => ['-c', each]), ...args], { stdio: 'ignore' })
  }

  commit(): void {
    if (!existsSync('.git')) this.git('init', '--initial-branch=main')
    for (const folder of this.#repositories) {
      this.git('-C', folder, 'add', '--all')
      this.git('-C', folder, 'commit', '--allow-empty', '--message=Change')
    }
  }

  write(file: string, text: string): void {
    mkdirSync(dirname(file), { recursive: true })
    writeFileSync(file, text)
  }

  /** Writes as many editors do: into another file, which then takes the place of this one. */
  replace(file: string, text: string): void {
    this.write(`${file}~`, text)
    renameSync(`${file}~`, file)
  }

  link(path: string, target: string): void {
    mkdirSync(dirname(path), { recursive: true })
    rmSync(path, { force: true, recursive: true })
    symlinkSync(target, path)
  }

  move(from: string, to: string): void {
    if (existsSync(from)) renameSync(from, to)
  }

  remove(): void {
    process.chdir(this.#before)
    rmSync(this.top, { recursive: true })
  }
}

interface Way {
  /** Code that declares `value`. Its notebook is in the folder `specs/NAME`, as are relative paths. */
  readonly code: string
  /** True if Git can tell that nothing has changed. */
  readonly isKnown: boolean
  make(at: Place): void
  /** Edits after which the value is another one, or is missing. */
  readonly edits: readonly ((at: Place, value: number) => void)[]
}

/** The folder of one notebook in a project. */
class Place {
  constructor(
    readonly project: Project,
    readonly name: string,
  ) {}

  path = (file: string) => join('specs', this.name, file)
  write = (file: string, text: string) => this.project.write(this.path(file), text)
  value = (file: string, value = 0) => this.write(file, exporting(value))
  json = (file: string, value: object) => this.write(file, JSON.stringify(value))
  link = (file: string, target: string) => this.project.link(this.path(file), target)
  remove = (file: string) => rmSync(this.path(file), { force: true, recursive: true })
}

const exporting = (value: number) => `export const value = ${value}`
const importing = (specifier: string) => `import { value } from '${specifier}'`
const aliasTo = (folder: string) => ({ compilerOptions: { paths: { '@/*': [`./${folder}/*`] } } })
const logOf = (value: number) => '{"deliver":"go","to":"a"}\n'.repeat(value + 1)

/** A file with the value, which edits change, replace and remove. */
const inFile = (file: string, isKnown: boolean, code = importing(file), prepare = (_: Place) => {}): Way => ({
  ...{ code, isKnown },
  make(at) {
    prepare(at)
    at.value(file)
  },
  edits: [
    (at, value) => at.value(file, value),
    (at, value) => at.project.replace(at.path(file), exporting(value)),
    (at) => at.remove(file),
    (at) => at.project.move(at.path(file), at.path(`${file}.old`)),
  ],
})

const inText = (file: string, isKnown: boolean, code: string, textOf: (value: number) => string = String): Way => ({
  ...{ code, isKnown },
  make: (at) => at.write(file, textOf(0)),
  edits: [(at, value) => at.write(file, textOf(value)), (at) => at.remove(file)],
})

/** A choice between folders with a file `value.ts`, which `choose` makes. Folder 0 is chosen at first. */
const byChoice = (code: string, isKnown: boolean, choose: (at: Place, folder: string) => void): Way => ({
  ...{ code, isKnown },
  make(at) {
    for (const value of [0, 1]) {
      at.value(`v${value}/value.ts`, value)
      at.write(`v${value}/index.ts`, "export { value } from './value.js'")
      at.json(`v${value}/package.json`, { name: 'own', main: 'index.ts' })
    }
    choose(at, 'v0')
  },
  edits: [(at) => choose(at, 'v1'), (at, value) => at.value('v0/value.ts', value), (at) => at.remove('v0/value.ts')],
})

export const ways: { readonly [name: string]: Way } = {
  plain: inFile('./value.ts', true),
  // Windows allows no quote or tab in a name.
  quoted: inFile(process.platform === 'win32' ? './ä b 한.ts' : './ä "b"\t한.ts', true),
  ignored: inFile('./generated/value.ts', false),
  outside: inFile('../../../outside/value.ts', false),
  submodule: inFile('./sub/value.ts', true, undefined, (at) => at.project.repository(at.path('sub'))),
  nested: inFile('./sub/deep/value.ts', true, undefined, (at) => {
    for (const folder of ['sub', 'sub/deep']) at.project.repository(at.path(folder))
  }),
  dynamic: inFile('./value.ts', false, "const { value } = await import('./value.js')"),
  computed: inFile('./value.ts', false, "const { value } = await import(['.', 'val' + 'ue.js'].join('/'))"),
  required: inFile('./value.ts', false, importing('./old.cjs'), (at) =>
    at.write('old.cjs', "exports.value = require('./value.ts').value"),
  ),
  shadowed: {
    ...{ code: importing('./value'), isKnown: true },
    make: (at) => at.value('value/index.ts'),
    edits: [(at, value) => at.value('value.ts', value), (at) => at.remove('value')],
  },
  missing: {
    ...{ code: importing('./new/deep/value.js'), isKnown: false },
    make() {},
    edits: [(at, value) => at.value('new/deep/value.ts', value)],
  },
  fileLink: byChoice(importing('./link.js'), true, (at, folder) => at.link('link.ts', `${folder}/value.ts`)),
  folderLink: byChoice(importing('./link/value.js'), true, (at, folder) => at.link('link', folder)),
  linkChain: byChoice(importing('./first/value.js'), true, (at, folder) => {
    at.link('first', 'down/second')
    at.link('down/second', `../${folder}`)
  }),
  ignoredLink: byChoice(importing('./generated/value.js'), false, (at, folder) => at.link('generated', folder)),
  alias: byChoice(importing('@/value'), true, (at, folder) => {
    at.json('tsconfig.json', { extends: './base.json' })
    at.json('base.json', aliasTo(folder))
  }),
  linkedAlias: byChoice(importing('@/value'), true, (at, folder) => {
    for (const each of ['v0', 'v1']) if (!existsSync(at.path(`${each}.json`))) at.json(`${each}.json`, aliasTo(each))
    at.link('tsconfig.json', `${folder}.json`)
  }),
  subpath: byChoice(importing('#value'), true, (at, folder) =>
    at.json('package.json', { imports: { '#value': `./${folder}/value.ts` } }),
  ),
  workspace: byChoice(importing('own'), false, (at, folder) => at.link('node_modules/own', `../${folder}`)),
  installed: inText('node_modules/pkg/index.js', false, importing('pkg'), (value) => `exports.value = ${value}`),
  notebook: inText('other.md', true, importing('./other.md'), (value) => notebook(`const value = ${value}`)),
  json: inText('value.json', true, "import value from './value.json'"),
  raw: inText('value.txt', true, "import value from './value.txt?raw'"),
  read: inText(
    'data/value.txt',
    false,
    "import { readFileSync } from 'node:fs'\nconst value = readFileSync(['da' + 'ta', 'value.txt'].join('/'), 'utf8')",
  ),
  log: inText(
    'run.jsonl',
    true,
    "import { openLog } from 'protocol-notebook'\nconst value = (await openLog('run.jsonl')).entries.length",
    logOf,
  ),
  linkedNotebook: {
    ...{ code: '', isKnown: true },
    make(at) {
      for (const value of [0, 1]) at.write(`${value}.md`, notebookWith(`const value = ${value}`))
      at.link('a.protocol.md', '0.md')
    },
    edits: [
      (at) => at.link('a.protocol.md', '1.md'),
      (at, value) => at.write('0.md', notebookWith(`const value = ${value}`)),
    ],
  },
}

/** The name of its protocol shows the value. */
const notebookWith = (code: string) =>
  notebook(
    [
      "import { createMachine } from 'xstate'",
      "import { check, protocol } from 'protocol-notebook'",
      code,
      "await check(protocol({ name: 'Value ' + value, nodes: { a: { machine: createMachine({}) } } }))",
    ].join('\n'),
  )

/** Writes the notebook of a way, and its files. */
export function addWay(project: Project, name: string): Place {
  const at = new Place(project, name)
  at.write('a.protocol.md', notebookWith(ways[name].code))
  ways[name].make(at)
  return at
}
