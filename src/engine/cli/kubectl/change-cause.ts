/** `--record`: writes the command line into each object that it changes. Models cli-runtime record_flags.go. */
import { isObject } from '../../../kube/json/value.ts';
import { type CommandLine, isOn } from './command-line.ts';
import { ask, JSON_ONLY, MERGE_PATCH, printNotice } from './script.ts';
import { codeOf } from './status-text.ts';
import type { CommandRequest, Script } from './types.ts';

function annotated(body: unknown, { command, args, rest, flags }: CommandLine): unknown {
  const given = [...flags].flatMap(([name, values]) => values.map((value) => `--${name}=${value}`));
  const cause = ['kubectl', command.name, ...args, ...rest, ...given].join(' ');
  const object = isObject(body) ? body : {};
  const metadata = isObject(object['metadata']) ? object['metadata'] : {};
  const annotations = isObject(metadata['annotations']) ? metadata['annotations'] : {};
  return {
    ...object,
    metadata: { ...metadata, annotations: { ...annotations, 'kubernetes.io/change-cause': cause } },
  };
}

const SUBRESOURCE = /\/(?:scale|status)$/;

/** A subresource or a JSON patch cannot carry the annotation, so it takes a second request. */
const needsSecondRequest = ({ path, body }: CommandRequest) => !isObject(body) || SUBRESOURCE.test(path);

export function* withChangeCause(line: CommandLine, script: Script): Script {
  if (line.flags.has('record'))
    yield* printNotice('Flag --record has been deprecated, --record will be removed in the future');
  if (!isOn(line, 'record')) return yield* script;
  let step = script.next();
  while (!step.done) {
    const todo = step.value;
    if (todo.do !== 'request' || todo.ask.method === 'GET' || todo.ask.method === 'DELETE')
      step = script.next(yield todo);
    else if (needsSecondRequest(todo.ask)) {
      const answer = yield* ask(todo.ask);
      const path = todo.ask.path.replace(SUBRESOURCE, '');
      if (codeOf(answer) === 200)
        yield* ask({
          ...todo.ask,
          path,
          accept: JSON_ONLY,
          contentType: MERGE_PATCH,
          body: annotated({}, line),
        });
      step = script.next(answer);
    } else step = script.next(yield* ask({ ...todo.ask, body: annotated(todo.ask.body, line) }));
  }
  return step.value;
}
