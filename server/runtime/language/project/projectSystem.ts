import ts from 'typescript'
import { packageLocator } from './plugAndPlay.js'

/** The file system in which TypeScript resolves the imports of a folder. It knows only `node_modules` by itself. */
export function systemFor(folder: string): ts.System {
  const locate = packageLocator(folder)
  if (!locate) return ts.sys
  return {
    ...ts.sys,
    fileExists: (path) => ts.sys.fileExists(locate(path)),
    directoryExists: (path) => ts.sys.directoryExists(locate(path)),
    readFile: (path) => ts.sys.readFile(locate(path)),
    realpath: (path) => ts.sys.realpath?.(locate(path)) ?? locate(path),
  }
}
