import fs from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { after } from 'node:test'
import { gunzipSync } from 'node:zlib'
import { recordedJson } from './releases.js'

/** @returns a function that unpacks one of a fixture's checkpoints into a temporary file, and returns its path */
export function recordedCheckpoints(release: string, fixture: string): (name: string) => string {
  const folder = fs.mkdtempSync(path.join(tmpdir(), 'protocol-notebook-checkpoints-'))
  after(() => fs.rmSync(folder, { recursive: true }))
  return (name) => {
    const file = path.join(folder, name)
    fs.writeFileSync(file, gunzipSync(Buffer.from(recordedJson(release, fixture)[name], 'base64')))
    return file
  }
}
