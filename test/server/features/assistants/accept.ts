/** `node out/test/server/features/assistants/accept.js` writes the tools for assistants into the manifest of the extension. */
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { languageModelTools } from './toolManifest.js'

const file = join(import.meta.dirname, '../../../../../package.json')
const manifest = JSON.parse(readFileSync(file, 'utf8'))
manifest.contributes.languageModelTools = languageModelTools
writeFileSync(file, `${JSON.stringify(manifest, null, 2)}\n`)
