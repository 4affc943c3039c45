/** Downloads an archive, verifies it, and unpacks it into a folder. */
import { createHash } from 'node:crypto'
import fs from 'node:fs'
import path from 'node:path'
import { run } from './install.mjs'

/**
 * @typedef {object} Archive a .tar.gz or .zip from a program's makers
 * @property {string} url
 * @property {string} [sha256]
 * @property {string} [checksumsUrl] of the makers' list, if no checksum is pinned
 */

export const unpackerOf = (file) => (file.endsWith('.zip') ? 'unzip' : 'tar')

/** @param {Archive} archive */
export function unpackArchive({ url, sha256, checksumsUrl }, folder) {
  unpack(folder, (scratch) => {
    const download = (address) => {
      const file = path.join(scratch, path.basename(address))
      // Unlike Node's fetch, curl uses the proxy that the environment names.
      run('curl', ['--fail', '--silent', '--show-error', '--location', '--output', file, address], scratch)
      return file
    }
    const expected = sha256 ?? fs.readFileSync(download(checksumsUrl), 'utf8')
    return verified(download(url), expected, 'sha256', 'hex')
  })
}

/** @param {string} integrity as in a lock file */
export function unpackNpmPackage(specification, integrity, folder) {
  unpack(folder, (scratch) => {
    run('npm', ['pack', specification, '--prefer-offline', '--loglevel=error'], scratch)
    return verified(path.join(scratch, fs.readdirSync(scratch)[0]), integrity, 'sha512', 'base64')
  })
}

function verified(file, expected, algorithm, encoding) {
  if (expected.includes(createHash(algorithm).update(fs.readFileSync(file)).digest(encoding))) return file
  throw new Error(`The download of ${path.basename(file)} has the wrong checksum.`)
}

function unpack(folder, downloadInto) {
  const scratch = `${folder}.download`
  fs.rmSync(scratch, { recursive: true, force: true })
  fs.mkdirSync(scratch, { recursive: true })
  try {
    // GNU tar would take a drive letter for a host.
    const archive = `../${path.basename(downloadInto(scratch))}`
    const content = path.join(scratch, 'content')
    fs.mkdirSync(content)
    const unpacker = unpackerOf(archive)
    run(unpacker, unpacker === 'tar' ? ['-xzf', archive, '--no-same-owner'] : ['-q', archive], content)
    const [first, ...others] = fs.readdirSync(content, { withFileTypes: true })
    fs.renameSync(first.isDirectory() && others.length === 0 ? path.join(content, first.name) : content, folder)
  } finally {
    fs.rmSync(scratch, { recursive: true })
  }
}
