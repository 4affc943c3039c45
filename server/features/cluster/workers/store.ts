/** The store of a check on many computers: a folder that all of them have, or a bucket of an S3-compatible server. */
import { randomUUID } from 'node:crypto'
import fs from 'node:fs/promises'
import { dirname, isAbsolute, join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { ProtocolError } from '../../../../protocols/model/index.js'
import { markTemporary, tryToRemove } from '../../../engine/checker/index.js'
import { makeFolder, unlessMissing } from '../../../runtime/execution/files.js'
import type { Store } from '../checks/tasks.js'
import { clusterPackage } from './clusterPackage.js'
import { settings } from './settings.js'

/**
 * @param packages folder in which the package for buckets is looked up
 * @throws ProtocolError if the address is wrong. The store's methods throw ProtocolError, too.
 */
export async function openStore(address: string, packages: string): Promise<Store> {
  const store = isAbsolute(address) ? folderStore(address) : await bucketStore(address, packages)
  const failed = (error: Error): never => {
    throw new ProtocolError(`The store ${address} cannot be used: ${error.message}`)
  }
  return {
    put: (name, bytes) => store.put(name, bytes).catch(failed),
    get: (name) => store.get(name).catch(failed),
    list: (folder) => store.list(folder).catch(failed),
    remove: (names) => store.remove(names).catch(failed),
  }
}

async function bucketStore(address: string, packages: string): Promise<Store> {
  const url = URL.canParse(address) ? new URL(address) : undefined
  const isBucket = url && /^https?:$/.test(url.protocol) && /^\/([^/]+\/?)?$/.test(url.pathname)
  // The message leaves the address out, because it may contain a password.
  if (!isBucket || url.username || url.password || url.search) {
    throw new ProtocolError(
      'PROTOCOL_NOTEBOOK_STORE takes the absolute path of a folder, or the address of a bucket without a password, such as https://HOST/BUCKET.',
    )
  }
  const { accessKeyId, secretAccessKey, region } = settings
  if (!accessKeyId || !secretAccessKey)
    throw new ProtocolError(`The store ${address} needs keys in AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY.`)
  const { openBucket } = await clusterPackage(packages)
  return openBucket({ endpoint: address, accessKeyId, secretAccessKey, region })
}

const maxRenames = 20

/** Windows refuses to replace a file while it is open, as it is if a worker reads the result of a repeated task. */
async function replace(file: string, part: string): Promise<void> {
  for (let attempt = 1; ; attempt++) {
    try {
      return await fs.rename(part, file)
    } catch (error) {
      const isBusy = process.platform === 'win32' && /^E(PERM|BUSY|ACCES)$/.test(Object(error).code)
      if (!isBusy || attempt === maxRenames) throw error
      await sleep(10 * attempt)
    }
  }
}

function folderStore(root: string): Store {
  const list: Store['list'] = async (folder) => {
    const entries = await fs.readdir(join(root, folder), { withFileTypes: true }).catch(unlessMissing)
    const found = (entries ?? []).map(async (entry) => {
      const name = `${folder}/${entry.name}`
      if (entry.isDirectory()) return list(name)
      const facts = await fs.lstat(join(root, name)).catch(unlessMissing)
      return facts ? [{ name, modified: facts.mtimeMs }] : []
    })
    return (await Promise.all(found)).flat()
  }
  return {
    list,
    async put(name, bytes) {
      const file = join(root, name)
      const part = `${file}.${randomUUID()}.part`
      makeFolder(dirname(file))
      const unmark = markTemporary(part)
      try {
        await fs.writeFile(part, bytes)
        await replace(file, part)
      } catch (error) {
        tryToRemove(part)
        throw error
      } finally {
        unmark()
      }
    },
    get: (name) => fs.readFile(join(root, name)).catch(unlessMissing),
    async remove(names) {
      await Promise.all(names.map((name) => fs.rm(join(root, name), { force: true })))
      // Remove the folders that are now empty. `rmdir` fails harmlessly on the others.
      for (const folder of new Set(names.map(dirname))) await fs.rmdir(join(root, folder)).catch(() => {})
    },
  }
}
