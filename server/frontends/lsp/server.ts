/** What the features of the language server share. Each takes the parts that it needs. */

import type { ClientCapabilities, Connection } from 'vscode-languageserver/node'
import type { KernelSettings } from '../../runtime/execution/session.js'
import type { TypeService } from '../../runtime/language/types/typeServiceThread.js'
import type { Asker } from './ask.js'
import type { WorkspaceEdits } from './edits.js'
import type { FileTexts } from './fileTexts.js'
import type { LastReports, TypedReports } from './lastReports.js'
import type { Machines } from './machines.js'
import type { OpenNotebooks } from './notebooks.js'
import type { DiagnosticPublisher } from './publisher.js'
import type { Settings } from './settings.js'
import type { UnsavedImports } from './unsavedImports.js'

export interface Server {
  readonly connection: Connection
  readonly capabilities: ClientCapabilities
  readonly settings: Settings
  readonly notebooks: OpenNotebooks
  readonly texts: FileTexts
  readonly unsaved: UnsavedImports
  readonly machines: Machines
  readonly types: TypeService
  readonly asker: Asker
  readonly edits: WorkspaceEdits
  readonly publisher: DiagnosticPublisher
  readonly reports: LastReports
  readonly typedReports: TypedReports
  readonly kernel: KernelSettings
}
