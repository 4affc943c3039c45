/** Connects to the test at HOST_SOCKET, and calls each function that it sends with VS Code's API. */
const { connect } = require('node:net')
const { createInterface } = require('node:readline')
const { runInThisContext } = require('node:vm')
const vscode = require('vscode')

exports.activate = () => {
  const socket = connect(process.env.HOST_SOCKET)
  const answer = (message) => socket.write(`${JSON.stringify(message)}\n`)
  createInterface(socket).on('line', async (line) => {
    const { id, source, args } = JSON.parse(line)
    try {
      answer({ id, value: await runInThisContext(`(${source})`)(vscode, ...args) })
    } catch (error) {
      answer({ id, error: String(error?.stack ?? error) })
    }
  })
}
