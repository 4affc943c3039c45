/**
 * The public API in one file, as API Extractor reads it from the compiled declarations in out/: everything that
 * server/api.ts or protocols/drivers/index.ts exports.
 */
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { Extractor, ExtractorConfig } from '@microsoft/api-extractor'
import ts from 'typescript'

const root = join(import.meta.dirname, '..')

/**
 * Writes declarations that import nothing but `xstate`. Older versions of XState and TypeScript have to understand them:
 *
 * - The type of a machine had fewer parameters. The library's machines then get the type `any`, instead of errors in a
 *   file that users cannot mend.
 * - Arrays of numbers had none before TypeScript 5.7.
 */
export function writeDeclarations(entry, file) {
  extract(entry, { dtsRollup: { enabled: true, untrimmedFilePath: file } })
  const declarations = readFileSync(file, 'utf8')
    .replace(/^.*\bStateMachine<.*$/gm, '// @ts-ignore\n$&')
    .replaceAll('Array<ArrayBuffer>', 'Array')
  writeFileSync(file, declarations)
}

/** Returns all declarations without comments, as people read them to see what has changed. */
export function apiReport(entry = 'server/api.d.ts') {
  const folder = mkdtempSync(join(tmpdir(), 'protocol-notebook-api-'))
  const [reportFolder, reportTempFolder] = ['new', 'temporary'].map((name) => join(folder, name))
  mkdirSync(reportFolder)
  const reportFileName = 'protocol-notebook'
  try {
    extract(join(root, 'out', entry), {
      apiReport: { enabled: true, reportFolder, reportTempFolder, reportFileName, includeForgottenExports: true },
    })
    const report = readFileSync(join(reportFolder, `${reportFileName}.api.md`), 'utf8')
    return report.replace(/(?<=```ts\n).*(?=```)/s, ordered)
  } finally {
    rmSync(folder, { recursive: true })
  }
}

/**
 * Sorts what has no order, because compilers write the members of an inferred type in different orders, and with
 * different quotes.
 */
function ordered(declarations) {
  const source = ts.createSourceFile('api.d.ts', declarations, ts.ScriptTarget.Latest)
  const printer = ts.createPrinter({ removeComments: true })
  const textOf = (node) => printer.printNode(ts.EmitHint.Unspecified, node, source)
  const sorted = (nodes) => nodes.map((node) => [textOf(node), node]).sort(([one], [other]) => (one < other ? -1 : 1))
  const { transformed } = ts.transform(source, [
    (context) => {
      const { factory } = context
      const visit = (old) => {
        const node = ts.visitEachChild(old, visit, context)
        if (ts.isStringLiteral(node)) return factory.createStringLiteral(node.text, true)
        if (ts.isUnionTypeNode(node)) return factory.createUnionTypeNode(sorted(node.types).map(([, each]) => each))
        if (ts.isTypeLiteralNode(node))
          return factory.createTypeLiteralNode(sorted(node.members).map(([, each]) => each))
        return node
      }
      return (root) => ts.visitNode(root, visit)
    },
  ])
  return printer.printFile(transformed[0])
}

function extract(entry, outputs) {
  const silent = { default: { logLevel: 'none' } }
  const config = ExtractorConfig.prepare({
    configObject: {
      projectFolder: root,
      mainEntryPointFilePath: entry,
      newlineKind: 'lf',
      compiler: {
        overrideTsconfig: {
          compilerOptions: {
            ...{ module: 'nodenext', target: 'es2022', lib: ['es2023'], strict: true, skipLibCheck: true },
            ...{ types: ['node'], typeRoots: [join(root, 'node_modules/@types')] },
          },
          files: [entry],
        },
      },
      apiReport: { enabled: false, reportFileName: 'none' },
      docModel: { enabled: false },
      tsdocMetadata: { enabled: false },
      messages: { extractorMessageReporting: silent, tsdocMessageReporting: silent },
      ...outputs,
    },
    configObjectFullPath: undefined,
    packageJsonFullPath: join(root, 'package.json'),
  })
  const { errorCount } = Extractor.invoke(config, {
    localBuild: true,
    messageCallback: (message) => {
      message.handled = message.logLevel !== 'error'
    },
  })
  if (errorCount > 0) throw new Error('The public API could not be read: see above')
}
