import { Check, Play } from 'lucide-react';
import { Button } from '../../kit/button.tsx';
import { useText } from '../../kit/i18n.ts';
import { PartIcon } from '../../kit/part-icon.tsx';
import { useSession, useSessionState } from '../../session/hooks.ts';
import { CommandButton } from '../../widgets/kubectl/command-button.tsx';
import type { CallSnapshot } from './call-snapshot.ts';
import type { RuntimeChain } from './runtime-chains.ts';
import css from './runtimes.module.css';

/** One web server on every node, so that the roads have something to carry. */
const MANIFEST = `apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: web
spec:
  selector: { matchLabels: { app: web } }
  template:
    metadata: { labels: { app: web } }
    spec:
      containers:
        - { name: web, image: "nginx:1.27" }
`;
const RUN = { line: 'kubectl apply -f web.yaml', files: { 'web.yaml': MANIFEST } };
const DIGITS_SHOWN = 15;

/** The program's name, without an entrypoint script before it. */
const programOf = (command: string): string =>
  command.split(' ').find((word) => !word.endsWith('.sh')) ?? command;

interface ContainersProps {
  readonly roads: readonly RuntimeChain[];
  readonly picture: CallSnapshot;
}

/** Where all roads end: the process of a container and the image it was made of. */
export function Containers({ roads, picture }: ContainersProps) {
  const t = useText();
  const session = useSession();
  const isInLesson = useSessionState((state) => state.place.kind === 'lesson');
  const found = picture.columns.map(({ container }) => container);
  const isSame =
    found.length > 1 &&
    found.every((one) => one !== null && one.digest === found[0]?.digest && one.command === found[0].command);
  const run = () => void session.kubectl(RUN.line, 't1', RUN.files);
  return (
    <div className={css.containers} data-same={isSame}>
      {isSame && (
        <b className={css.same}>
          <Check size={14} aria-hidden /> {t('xray.roads.same')}
        </b>
      )}
      {picture.method === '' ? (
        <span className={css.start}>
          {t('xray.roads.empty')}
          {!isInLesson && (
            <>
              <Button icon={Play} look="primary" onClick={run}>
                {t('xray.roads.run')}
              </Button>
              <CommandButton commands={[RUN]} />
            </>
          )}
        </span>
      ) : (
        roads.map(({ node }, i) => {
          const one = found[i];
          if (!one)
            return (
              <span key={node} className={css.waiting}>
                {t('xray.roads.noContainer')}
              </span>
            );
          return (
            <button
              key={node}
              type="button"
              className={css.container}
              title={`${one.pod}\n${one.command}\n${one.digest}`}
              onClick={() => session.select({ kind: 'pod', id: one.pod })}
            >
              <PartIcon kind="pod" />
              <b>{one.name}</b>
              <span>{programOf(one.command)}</span>
              <small>{one.digest.slice(0, DIGITS_SHOWN)}…</small>
            </button>
          );
        })
      )}
    </div>
  );
}
