/** The text of dist/third-party-notices.txt: the licences of all foreign code that we ship. */
import fs from 'node:fs'
import path from 'node:path'
import { repository } from '../locations.mjs'

const read = (...parts) =>
  fs
    .readFileSync(path.join(...parts), 'utf8')
    .replaceAll('\r\n', '\n')
    .trim()

/** What the licence files of a package leave unsaid. */
const remarks = {
  elkjs: `Copyright (c) 2017, 2021 Kiel University and others.

elkjs is distributed under the Eclipse Public License 2.0, and its source code is available under that licence at the
address above. We only bundle and minify it. It is compiled from Java, and contains code of these projects:

- Eclipse Layout Kernel, Eclipse Public License 2.0, source: https://github.com/eclipse/elk
- Eclipse Modeling Framework, Eclipse Public License, source: https://github.com/eclipse-emf/org.eclipse.emf
- Xtext, Eclipse Public License 2.0, source: https://github.com/eclipse-xtext/xtext
- GWT, Apache License 2.0 (see the end of this file), source: https://github.com/gwtproject/gwt
- Guava, Apache License 2.0 (see the end of this file), source: https://github.com/google/guava`,
  esbuild: 'The bundles contain its helper functions.',
  typescript: `Copyright (c) Microsoft Corporation. All rights reserved.

We ship the compiler and its declarations of JavaScript. We only bundle and minify those parts that are JavaScript.`,
}

/**
 * The core is committed as WebAssembly, so a build does not install its compiler. A test compares these copies of its
 * NOTICE and LICENSE with the originals.
 */
const assemblyScript = [
  'assemblyscript\nSource: https://github.com/AssemblyScript/assemblyscript',
  'The WebAssembly core of the search contains parts of its runtime and standard library.',
  read(import.meta.dirname, 'assemblyscript.txt'),
  read(import.meta.dirname, 'apache-2.0.txt'),
].join('\n\n')

/**
 * @param {string[]} inputs paths of the files in the bundles, as esbuild's metafile has them
 * @param {string[]} copied names of the packages whose files are copied
 */
export function noticesFor(inputs, copied) {
  // A package may be inside another one.
  const bundled = inputs.flatMap((input) => /^(?:.*\/)?node_modules\/(?:@[^/]+\/)?[^/]+(?=\/)/.exec(input)?.[0] ?? [])
  const others = [...copied, 'esbuild'].map((name) => `node_modules/${name}`)
  const folders = [...new Set([...bundled, ...others])].sort()
  const notices = folders.map((folder) => noticeOf(path.join(repository, folder)))
  return `${[...notices, assemblyScript].join(`\n\n${'='.repeat(120)}\n\n`)}\n`
}

function noticeOf(folder) {
  const { name, version, repository: source } = JSON.parse(read(folder, 'package.json'))
  const files = fs.readdirSync(folder).filter((file) => /^(licen[cs]e|copying|notice|third.?party)/i.test(file))
  if (files.length === 0) throw new Error(`${name} has no licence file, so it cannot be shipped`)
  const title = `${name} ${version}${source ? `\nSource: ${addressOf(source)}` : ''}`
  const texts = files.sort().map((file) => read(folder, file))
  return [title, remarks[name] ?? [], texts].flat().join('\n\n')
}

/** The web address for the field `repository`, which may be a Git address or GitHub's `owner/name`. */
const addressOf = (source) =>
  (source.url ?? source)
    .replace(/^(github:|git@github\.com:)?(?=[\w.-]+\/[\w.-]+$)/, 'https://github.com/')
    .replace(/^git(\+\w+)?:\/\/(git@)?/, 'https://')
    .replace(/\.git$/, '')
