/** Reads the names in timelines and workloads. Their types accept any string. */
import ts from 'typescript'
import { bySyntax, calledName, methodCallsIn, nodesIn, plainName, propertyOf } from '../syntax.js'

const workloadsIn = (file: ts.SourceFile): ts.Expression[] =>
  methodCallsIn(file).flatMap((call) =>
    ts.isIdentifier(call.expression.expression) && /^workload\.(?:open|closed)$/.test(call.expression.getText())
      ? call.arguments.slice(0, 1)
      : [],
  )

/** The arguments of commands such as `at(100).crash(...)`. */
const commandedIn = (file: ts.SourceFile): ts.Expression[] =>
  nodesIn(file)
    .filter((node) => ts.isPropertyAssignment(node) && plainName(node.name) === 'timeline')
    .flatMap((timeline) => methodCallsIn(timeline))
    .filter((call) => /^(?:crash|restart|join|leave|partition|cut|slow|clockJump|input)$/.test(calledName(call)))
    .filter(({ expression }) => /^(?:\w+\.)?(?:at|every|when)\(/.test(expression.getText()))
    .flatMap((call) =>
      call.arguments.flatMap((each) => (ts.isArrayLiteralExpression(each) ? [...each.elements] : each)),
    )

/** Each names a node, a role, a place, a state or a tag. */
export const simulatedTargetsIn = bySyntax((file: ts.SourceFile): ts.StringLiteral[] =>
  [...commandedIn(file), ...workloadsIn(file).flatMap((each) => propertyOf(each, 'to') ?? [])].filter(
    ts.isStringLiteral,
  ),
)

/** The types of the events of workloads. */
export const requestsIn = bySyntax((file: ts.SourceFile): ts.StringLiteral[] =>
  workloadsIn(file)
    .flatMap((each) => propertyOf(each, 'event') ?? [])
    .flatMap((event) => propertyOf(event, 'type') ?? [])
    .filter(ts.isStringLiteral),
)
