/** Calls of the tools that the extension gives to language models. */
import { strict as assert } from 'node:assert'
import { LanguageModelTextPart, lm } from 'vscode'

/** Answer of a tool. VS Code accepts its own questions while tests run. */
export async function askTool(name: string, input: object): Promise<string> {
  const { content } = await lm.invokeTool(name, { input, toolInvocationToken: undefined })
  const [part] = content
  assert.ok(part instanceof LanguageModelTextPart)
  return part.value
}
