import './texts.ts';
import { CircleHelp, Play } from 'lucide-react';
import { useEffect, useState } from 'react';
import { type Extension, type ExtensionKind, fileNameOf } from '../../../../protocol/addons/extensions.ts';
import { Button } from '../../../kit/button.tsx';
import { useText } from '../../../kit/i18n.ts';
import { StatusGlyph } from '../../../kit/status-glyph.tsx';
import { useSession, useSessionState, useThrottledAtPlayhead } from '../../../session/hooks.ts';
import { isInLabs } from '../../../session/place.ts';
import { DraftNotice } from '../../../widgets/editor/draft-notice.tsx';
import { CommandButton } from '../../../widgets/kubectl/command-button.tsx';
import { clusterFactsAt } from '../cluster-facts.ts';
import type { Annotation, Example } from '../extension-view.ts';
import { type CodeFile, TERMINAL } from './code-files.ts';
import css from './code-panel.module.css';
import { ConflictNotice } from './conflict-notice.tsx';
import { FileForm, FileMenu, type FileQuestion } from './file-menu.tsx';
import { Gallery } from './gallery.tsx';
import { Help } from './help.tsx';
import { SourceEditor } from './source-editor.tsx';
import { type Files, useFiles } from './use-files.ts';
import { useLoad } from './use-load.ts';
import { guessKind, trialsFor, VIEWS } from './views.ts';

/** Edits and loads the user's scheduler plugins, controllers and webhooks. */
export function CodePanel() {
  const t = useText();
  const files = useFiles();
  const guest = useSessionState((state) => state.guest);
  const [wantsGallery, setWantsGallery] = useState(false);
  const file = files.current;
  // An example never replaces the user's version of it.
  const pick = ({ name, source }: Example) => {
    let free = name;
    for (let n = 2; files.names.includes(free) && files.textOf(free) !== source; n += 1)
      free = `${name}-${n}`;
    files.write(free, source);
    setWantsGallery(false);
  };
  return (
    <section className={css.pane} aria-label={t('shell.tab.code')}>
      {file === undefined || wantsGallery ? (
        <Gallery openFile={file?.name} onPick={pick} onBack={() => setWantsGallery(false)} />
      ) : (
        <OpenFile
          key={`${guest} ${file.draftName}`}
          files={files}
          file={file}
          onExamples={() => setWantsGallery(true)}
        />
      )}
    </section>
  );
}

interface OpenFileProps {
  readonly files: Files;
  readonly file: CodeFile;
  readonly onExamples: () => void;
}

function OpenFile({ files, file, onExamples }: OpenFileProps) {
  const t = useText();
  const [question, setQuestion] = useState<FileQuestion | null>(null);
  const [showsHelp, setShowsHelp] = useState(file.text === '');
  const [ofRun, setOfRun] = useState<readonly Annotation[]>([]);
  const loading = useLoad(file);
  const { name, text, loaded } = file;
  const kind = loaded?.kind ?? guessKind(text);
  const load = () => {
    setShowsHelp(false);
    loading.load();
  };
  const write = (next: string) => files.write(name, next);
  return (
    <>
      <div className={css.bar}>
        <FileMenu files={files} file={file} onExamples={onExamples} onAsk={setQuestion} />
        <Status file={file} />
        <span className={css.end}>
          <Button
            size="small"
            look="quiet"
            icon={CircleHelp}
            aria-pressed={showsHelp}
            onClick={() => setShowsHelp(!showsHelp)}
          >
            {t('code.help')}
          </Button>
          {loaded !== undefined && <UnloadButton files={files} file={file} />}
          <Button size="small" look="fill" icon={Play} disabled={file.conflict !== null} onClick={load}>
            {t('code.load')}
          </Button>
        </span>
        {question !== null && (
          <FileForm
            key={question}
            files={files}
            file={file}
            question={question}
            onClose={() => setQuestion(null)}
          />
        )}
        <ConflictNotice
          file={file}
          onChoose={(chosen) => files.write(name, chosen, { resolvesConflict: true })}
        />
        <DraftNotice name={file.draftName} onRestore={write} />
      </div>
      <SourceEditor
        text={text}
        label={t('code.editor', { file: fileNameOf(name) })}
        view={kind && VIEWS[kind]}
        annotations={[...loading.annotations, ...(text === loaded?.source ? ofRun : [])]}
        onChange={write}
        onLoad={load}
      />
      {loaded !== undefined && <AnnotationSource key={loaded.kind} extension={loaded} onChange={setOfRun} />}
      <Below file={file} kind={kind} error={loading.error} showsHelp={showsHelp} />
    </>
  );
}

function Status({ file: { text, loaded } }: { readonly file: CodeFile }) {
  const t = useText();
  if (loaded === undefined) return <span className={css.unloaded}>{t('code.status.unloaded')}</span>;
  if (loaded.source === text) return <StatusGlyph status="ready" word={t('code.status.loaded')} />;
  return <StatusGlyph status="warning" word={t('code.status.changed')} />;
}

function UnloadButton({ files, file: { name, text } }: Omit<OpenFileProps, 'onExamples'>) {
  const t = useText();
  const session = useSession();
  const unload = () => {
    // Code from a link or a lab has no draft yet, and would leave the editor.
    files.write(name, text);
    void session.kubectl(`orrery unload ${name}`, TERMINAL);
  };
  return (
    <Button size="small" look="quiet" onClick={unload}>
      {t('code.unload')}
    </Button>
  );
}

interface AnnotationSourceProps {
  readonly extension: Extension;
  readonly onChange: (annotations: readonly Annotation[]) => void;
}

/** Each kind has its own hook, so it runs in a component that can be replaced while the editor stays. */
function AnnotationSource({ extension, onChange }: AnnotationSourceProps) {
  const { useAnnotations } = VIEWS[extension.kind];
  const json = JSON.stringify(useAnnotations(extension));
  useEffect(() => onChange(JSON.parse(json) as readonly Annotation[]), [json, onChange]);
  return null;
}

interface BelowProps {
  readonly file: CodeFile;
  readonly kind: ExtensionKind | undefined;
  readonly error: string;
  readonly showsHelp: boolean;
}

function Below({ file: { loaded }, kind, error, showsHelp }: BelowProps) {
  const t = useText();
  const Results = loaded && VIEWS[loaded.kind].Results;
  return (
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- it scrolls, so the keyboard must reach it
    <div className={css.below} tabIndex={0} role="group" aria-label={t(showsHelp ? 'code.help' : 'code.try')}>
      {error !== '' && (
        <p className={css.error} role="alert">
          <b>{t('code.loadFailed')}</b>
          <bdi>{error}</bdi>
        </p>
      )}
      {showsHelp && <Help kind={kind} />}
      <div hidden={showsHelp}>
        {loaded === undefined || Results === undefined ? (
          <p className={css.trials}>{t('code.try.loadFirst')}</p>
        ) : (
          <>
            <Trials extension={loaded} />
            <Results extension={loaded} />
          </>
        )}
      </div>
    </div>
  );
}

function Trials({ extension }: { readonly extension: Extension }) {
  const t = useText();
  const session = useSession();
  const facts = useThrottledAtPlayhead((trace, us) => clusterFactsAt(trace, us, extension.name));
  const trials = trialsFor(extension, facts).map((trial) => ({
    ...trial,
    title: t(trial.label, { kind: trial.kind ?? '' }),
  }));
  // In a lab, they would change the objects that its checks look at.
  const isLab = useSessionState(isInLabs);
  if (trials.length === 0 || isLab) return null;
  return (
    <div className={css.trials}>
      {t('code.try')}
      {trials.map(({ title, line, files }) => (
        <Button key={title} size="small" onClick={() => void session.kubectl(line, TERMINAL, files)}>
          {title}
        </Button>
      ))}
      <CommandButton size="small" commands={trials} />
    </div>
  );
}
