/** These name the namespace already, or their files or URL do. */
const HAS_SCOPE = / (?:-[nfkA]|--raw)(?: |$)/;

function inDefault(command: string): string {
  // What follows `--` belongs to the container.
  const own = /^kubectl exec .*?(?= -- )/.exec(command)?.[0] ?? command;
  if (!own.startsWith('kubectl ') || HAS_SCOPE.test(own)) return command;
  return `${own} -n default${command.slice(own.length)}`;
}

/** The page's commands leave out `-n default`, which is only right until the user's context sets another namespace. */
export function withDefaultNamespace(line: string, contextNamespace: string | undefined): string {
  if (contextNamespace === undefined) return line;
  return line
    .split(/ && (?=kubectl )/)
    .map(inDefault)
    .join(' && ');
}
