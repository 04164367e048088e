import { Command } from 'cmdk';
import { useState } from 'react';
import { Button } from '../../kit/button.tsx';
import { useText } from '../../kit/i18n.ts';
import { useKeyName } from '../../kit/key-names.ts';
import { partDisplayName } from '../../kit/part-display-name.ts';
import { PartIcon } from '../../kit/part-icon.tsx';
import { Sheet } from '../../kit/sheet.tsx';
import { CommandFold } from '../../widgets/kubectl/command-button.tsx';
import { useFirstPodCommand } from '../../widgets/kubectl/first-pod-button.tsx';
import { useObjects, useRoster, useSession, useSessionState } from '../../session/hooks.ts';
import { runTypedCommand } from '../terminal/run-typed-command.ts';
import type { Session } from '../../session/session.ts';
import { searchFaults, faultSearchText } from '../faults/fault-search.ts';
import { applyFaultOption } from '../faults/fault-options.tsx';
import { useFaultContext } from '../faults/use-fault-context.ts';
import { PresetItems } from '../presets/preset-items.tsx';
import { aliasesOf, definitionOf, glossaryTerms } from '../glossary/glossary.ts';
import { ClusterItems } from './cluster-items.tsx';
import { type CommandGroup, paletteCommands } from '../commands/commands.ts';
import { LessonItems } from './lesson-items.tsx';
import { PresenterItems } from '../../learn/presenter/presenter-items.tsx';
import { matchScore } from '../../kit/match-score.ts';
import { targetOfTerm } from './term-target.ts';
import css from './palette.module.css';

/** In `Space K`, but not in `Ctrl Y`. */
const SINGLE_KEY = /(?<=^|(?<!Ctrl) )\S$/;

const isKubectl = (line: string): boolean => line.startsWith('kubectl ');

const GROUPS: readonly CommandGroup[] = ['do', 'time', 'view'];

/** Ctrl or Cmd+K: every command with its key, every part, every object; a line that begins with kubectl is run. */
export function Palette() {
  const t = useText();
  const session = useSession();
  const open = useSessionState((state) => state.overlay === 'palette');
  return (
    <Sheet
      bare
      open={open}
      title={t('shell.palette.title')}
      onOpenChange={(now) => session.set({ overlay: now ? 'palette' : null })}
    >
      <PaletteBody session={session} />
    </Sheet>
  );
}

function PaletteBody({ session }: { readonly session: Session }) {
  const t = useText();
  const inForce = useKeyName();
  const [text, setText] = useState('');
  const hasClusters = useSessionState((state) => state.clusters.length > 0);
  const isPresenting = useSessionState((state) => state.presenting !== null);
  const close = (run: () => void) => () => {
    session.set({ overlay: null });
    run();
  };
  const line = text.trim();
  const [chosen, setChosen] = useState('');
  return (
    <>
      <Command
        label={t('shell.palette.title')}
        loop
        filter={matchScore}
        value={chosen}
        onValueChange={setChosen}
      >
        <Command.Input
          className={css.input}
          placeholder={t('shell.palette.hint')}
          value={text}
          onValueChange={setText}
        />
        <Command.List className={css.list}>
          {/* The item of a typed line is not among those that are counted as found. */}
          {!isKubectl(line) && (
            <Command.Empty className={css.none}>
              {t('shell.palette.none')}
              <Button onClick={() => setText('')}>{t('shell.palette.all')}</Button>
            </Command.Empty>
          )}
          {isKubectl(line) && (
            <Command.Group heading={t('shell.palette.group.say')} forceMount>
              <Command.Item
                forceMount
                className={css.item}
                value={line}
                onSelect={close(() => runTypedCommand(session, line))}
              >
                <PartIcon kind="kubectl" size={14} />
                {t('shell.palette.run', { line })}
              </Command.Item>
            </Command.Group>
          )}
          {isPresenting && <PresenterItems session={session} close={close} className={css.item} />}
          {GROUPS.map((group) => (
            <Command.Group key={group} heading={t(`shell.palette.group.${group}`)}>
              {paletteCommands()
                .filter(
                  (command) => command.group === group && command.id !== 'palette' && command.id !== 'up',
                )
                .map((command) => (
                  <Command.Item
                    key={command.id}
                    className={css.item}
                    value={`${t(command.name)} ${command.id}`}
                    onSelect={close(() => command.run(session))}
                  >
                    {t(command.name)}
                    <kbd>{command.keys.replace(SINGLE_KEY, inForce)}</kbd>
                  </Command.Item>
                ))}
            </Command.Group>
          ))}
          {hasClusters && <ClusterItems close={close} />}
          <PartAndPodItems session={session} close={close} />
          {line !== '' && <LessonItems session={session} close={close} />}
          {line !== '' && (
            <PresetItems session={session} close={close} className={`${css.item} ${css.word}`} />
          )}
          {line !== '' && <FaultItems session={session} close={close} text={line} />}
          {line !== '' && <GlossaryItems session={session} close={close} />}
        </Command.List>
      </Command>
      <StandsFor chosen={chosen} line={line} />
    </>
  );
}

/** The line that the chosen item would run, and its API calls. Outside the list, where Enter would run it. */
function StandsFor({ chosen, line }: { readonly chosen: string; readonly line: string }) {
  const t = useText();
  const firstPod = useFirstPodCommand();
  const isTyped = chosen === line && isKubectl(line);
  if (!isTyped && chosen !== `${t('shell.runFirstPod')} first-pod`) return null;
  return (
    <div className={css.standsFor}>
      <CommandFold commands={[{ line: isTyped ? line : firstPod }]} />
    </div>
  );
}

interface ItemsProps {
  readonly session: Session;
  readonly close: (run: () => void) => () => void;
}

function PartAndPodItems({ session, close }: ItemsProps) {
  const t = useText();
  const roster = useSessionState((state) => state.roster);
  const pods = useObjects('pods/');
  const keywordsOf = (kind: string) => {
    const word = glossaryTerms.find(({ id }) => id === `part.${kind}`);
    return word === undefined ? [] : aliasesOf(t, word);
  };
  return (
    <>
      <Command.Group heading={t('shell.palette.group.parts')}>
        {roster.map((part) => {
          const title = partDisplayName(part.title);
          const name = part.machine === '' || part.title === part.id ? title : `${title} · ${part.machine}`;
          const said = t('shell.palette.xray', { name });
          return (
            <Command.Item
              key={part.id}
              className={css.item}
              value={`${said} ${part.id}`}
              keywords={[...keywordsOf(part.kind)]}
              onSelect={close(() => session.set({ xray: part.id }))}
            >
              <PartIcon kind={part.kind} size={14} />
              {said}
            </Command.Item>
          );
        })}
      </Command.Group>
      <Command.Group heading={t('shell.palette.group.objects')}>
        {pods.map((pod) => (
          <Command.Item
            key={pod.key}
            className={css.item}
            value={t('shell.palette.show', { name: pod.key })}
            onSelect={close(() => session.select({ kind: 'pod', id: pod.key }))}
          >
            <PartIcon kind="pod" size={14} />
            {t('shell.palette.show', { name: pod.key })}
          </Command.Item>
        ))}
      </Command.Group>
    </>
  );
}

const FAULTS_SHOWN_MAX = 6;

/** What can go wrong, by what it is called: "power off", "crash etcd-2". */
function FaultItems({ session, close, text }: ItemsProps & { readonly text: string }) {
  const t = useText();
  const scene = useFaultContext();
  const { found } = searchFaults(scene, text, (option) => faultSearchText(option, t), FAULTS_SHOWN_MAX);
  return (
    <Command.Group heading={t('fault.title')}>
      {found.map(({ target, option }) => (
        <Command.Item
          key={`${target.name} ${option.id}`}
          className={css.item}
          value={`${faultSearchText(option, t)} ${target.name} ${option.kind}`}
          onSelect={close(() => applyFaultOption(session, option))}
        >
          <PartIcon kind="fault" size={14} />
          {t.say(option.label)}
        </Command.Item>
      ))}
    </Command.Group>
  );
}

/** What every word means, and what of Kubernetes is not here yet: an answer in place of "nothing found". */
function GlossaryItems({ session, close }: ItemsProps) {
  const t = useText();
  // CoreDNS and ingress-nginx run in Pods: they are among those that have come since.
  const roster = useRoster();
  return (
    <Command.Group heading={t('words.title')}>
      {glossaryTerms.map((word) => {
        const sentence = definitionOf(t, word);
        return (
          <Command.Item
            key={word.id}
            className={`${css.item} ${css.word}`}
            value={`${word.name} ${word.id}`}
            keywords={[...aliasesOf(t, word)]}
            onSelect={close(() => {
              const target = targetOfTerm(word.id, roster, session);
              if (target === undefined)
                session.say({ id: 'word', tone: 'note', text: { code: `words.${word.id}` } });
              else session.select(target);
            })}
          >
            <span>
              <strong>{word.name}</strong> {sentence}
            </span>
          </Command.Item>
        );
      })}
    </Command.Group>
  );
}
