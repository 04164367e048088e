/** What each terminal last did with an object, and the copy that it works from. */
import { readJson } from '../../../kube/json/json-text.ts';
import type { KubeObject } from '../../../kube/json/value.ts';
import { requestModelOf, sceneFactsOf } from '../../trace/api-requests/request-model.ts';
import { evidenceAt } from '../../trace/evidence-at.ts';
import { type Cited, inferred, observed } from '../../../protocol/evidence.ts';
import type { HopEvent } from '../../../protocol/trace.ts';
import { answerAt, isWatch, requestList } from '../../trace/api-requests/requests.ts';
import { commandsIn, TERMINALS } from '../../trace/terminal-commands.ts';
import { KUBECTL } from '../../cluster-model/components/topology.ts';
import type { FormReading } from '../form.ts';

const LAST_APPLIED = 'kubectl.kubernetes.io/last-applied-configuration';

export interface Attempt {
  readonly request: HopEvent;
  readonly answer: HopEvent;
  readonly code: string;
  /** What was read or sent. Undefined for a write that names no version, or whose body is unknown. */
  readonly copy: KubeObject | undefined;
  /** The stored object when the request arrived. */
  readonly stored: KubeObject;
}

export interface Editor extends Cited {
  readonly attempts: readonly Attempt[];
  readonly copy: KubeObject;
}

export const versionOf = (object: KubeObject | undefined): string => object?.metadata?.resourceVersion ?? '';

const kubectlRequests = requestList((hop) => hop.from === KUBECTL && hop.verb !== 'POST' && !isWatch(hop));

function parsed(json = ''): KubeObject | undefined {
  const read = readJson(json);
  return 'value' in read ? (read.value as KubeObject) : undefined;
}

const appliedIn = (object: KubeObject | undefined) => object?.metadata?.annotations?.[LAST_APPLIED];

/** kubectl apply records its file in an annotation, which a refused patch has too. */
function attemptOf({ trace, us, key }: FormReading, request: HopEvent): Attempt[] {
  const answer = answerAt(trace, request, us);
  const [stored, after] = [request.dueAtUs, answer?.atUs ?? us].map(
    (at) => trace.objectAt(key, at)?.object as KubeObject | undefined,
  );
  if (stored === undefined || answer === undefined) return [];
  const own = { request, answer, stored, code: answer.verb };
  if (request.verb === 'GET') return [{ ...own, copy: stored }];
  const patch = sceneFactsOf(trace, requestModelOf(trace, request, us))?.sent as KubeObject | undefined;
  const applied = appliedIn(after) === appliedIn(stored) ? appliedIn(patch) : appliedIn(after);
  const sent = parsed(applied);
  return [{ ...own, copy: versionOf(sent) === '' ? undefined : sent }];
}

/** A terminal that has done nothing yet has the version from before the first of these attempts. */
export function editorsOf(reading: FormReading, stored: KubeObject): readonly Editor[] {
  const { trace, us, key } = reading;
  const requests = new Map(
    kubectlRequests(trace, us)
      .filter(({ subject }) => subject === key)
      .map((request) => [trace.causesOf(request.id).at(-1)?.id, request]),
  );
  const histories = TERMINALS.map((terminal) =>
    commandsIn(trace.logsOf(terminal, us)).flatMap((command) => {
      const request = requests.get(command.prompt.cause);
      return request ? attemptOf(reading, request) : [];
    }),
  );
  const [first] = histories.flat().toSorted((a, b) => a.request.atUs - b.request.atUs);
  const supposed = inferred('supposed', [first ? observed(first.request) : evidenceAt(trace, key, us)]);
  return histories.map((attempts) => {
    const last = attempts.findLast(({ copy }) => copy);
    return {
      attempts,
      copy: last?.copy ?? first?.stored ?? stored,
      evidence: last ? observed(last.request.verb === 'GET' ? last.answer : last.request) : supposed,
    };
  });
}
