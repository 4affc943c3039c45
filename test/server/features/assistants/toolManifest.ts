/** What the manifest of the extension says about the tools for assistants. */
import { z } from 'zod'
import { type Tool, tools } from '../../../../server/features/assistants/tools.js'

/** The `languageModelTools` of package.json. */
export const languageModelTools = Object.entries<Tool>(tools).map(([name, { description, input, runsCode }]) => {
  const { $schema, ...inputSchema } = z.toJSONSchema(input)
  return {
    name,
    displayName: `%tool.${name}%`,
    userDescription: `%tool.${name}.about%`,
    modelDescription: description,
    toolReferenceName: name.replace(/_(.)/g, (_, letter: string) => letter.toUpperCase()),
    canBeReferencedInPrompt: true,
    icon: '$(type-hierarchy)',
    tags: ['protocol', ...(runsCode ? ['runs-code'] : [])],
    inputSchema,
  }
})
