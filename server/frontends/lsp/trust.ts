/** Tracks whether the user trusts the workspace. In an untrusted workspace, no notebook code is evaluated. */
import type { Connection } from 'vscode-languageserver/node'
import { trustChanged } from '../../common/wire/editor/messages.js'
import { allowPlugAndPlay } from '../../runtime/language/project/plugAndPlay.js'

/**
 * @param onTrust called when the user grants trust, after which imports may lead to more packages
 * @returns a function that returns true while the workspace is trusted
 */
export function followTrust(connection: Connection, trustedAtStart: boolean, onTrust: () => void): () => boolean {
  let trusted = trustedAtStart
  if (trusted) allowPlugAndPlay()
  connection.onNotification(trustChanged.method, (change: { trusted: boolean }) => {
    trusted = change.trusted
    if (!trusted) return
    allowPlugAndPlay()
    onTrust()
  })
  return () => trusted
}
