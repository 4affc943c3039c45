/** `conforms`, `openLog` and `judgeHistory` in a cell. */
import { resolve } from 'node:path'
import { type Call, Interrupted, type Tool } from '../../runtime/execution/kernel/call.js'
import { conforms } from './conforms.js'
import { type HistoryOptions, judgeHistory } from './files/judgeHistory.js'
import { type OpenOptions, openLog } from './files/openLog.js'

export const conformsTool: Tool = {
  run(call, ...[protocol, log, options]: Parameters<typeof conforms>) {
    const { signal, progress } = call.controls({ signal: options?.signal })
    call.sink.subject(protocol)
    return call.showUnlessStopped(conforms(protocol, log, { progress, ...options, signal }))
  },
}

export const openLogTool: Tool = {
  run: async (call, file: string, options?: OpenOptions) => openLog(pathOf(call, file), options),
}

export const judgeHistoryTool: Tool = {
  run: async (call, file: string, options: HistoryOptions) =>
    call.show(await judgeHistory(pathOf(call, file), options)),
}

/** @throws Interrupted during check-as-you-type, because logs may be large */
function pathOf({ settings }: Call, file: string): string {
  if (settings.trial) throw new Interrupted()
  return resolve(settings.folder, file)
}
