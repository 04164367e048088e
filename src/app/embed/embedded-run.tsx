/** An embedded page that plays a `#run=` link. */
import { useStore } from 'zustand';
import { translatorFor } from '../../ui/kit/i18n.ts';
import { SessionProvider } from '../../ui/session/hooks.ts';
import { UnreadableLinkError } from '../../ui/storage/link/unreadable-link-error.ts';
import { CommandBar } from '../run-link/command-bar.tsx';
import { LinkRun, readRunLink } from '../run-link/link-run.ts';
import { MistakeCover, RunCover } from '../run-link/run-cover.tsx';
import runCss from '../run-link/run-link.module.css';
import { EmbedBar } from './embed-bar.tsx';
import { EmbedMap } from './embed-map.tsx';
import { applySettings, connectToParent, renderEmbed, tellParent } from './embed-page.tsx';
import css from './embed.module.css';

function EmbeddedRun({ run }: { readonly run: LinkRun }) {
  const status = useStore(run.status);
  if (status.kind !== 'ready') return <RunCover {...{ run, status }} />;
  const fullPage = new URL(location.href);
  fullPage.searchParams.delete('embed');
  return (
    <SessionProvider session={status.session}>
      <div className={`${css.page} ${css.run} ${runCss.replay}`}>
        <CommandBar run={run.link} notice={status.notice} />
        <EmbedMap />
        <EmbedBar isLoading={false} runUrl={fullPage.href} />
      </div>
    </SessionProvider>
  );
}

export async function bootEmbeddedRun(): Promise<void> {
  const link = await readRunLink(location.hash);
  const settings = await applySettings(link instanceof UnreadableLinkError ? undefined : link.locale);
  const t = translatorFor(settings.locale);
  if (link instanceof UnreadableLinkError) {
    tellParent({ orrery: 'problem', text: t.say(link.text) });
    return renderEmbed(settings.locale, <MistakeCover text={link.text} />);
  }
  // Like every embed, it waits for the reader or the host page to play it.
  const run = new LinkRun({ ...link, step: link.step ?? 1 }, { settings });
  let disconnect: (() => void) | undefined;
  run.status.subscribe((status) => {
    disconnect?.();
    disconnect = status.kind === 'ready' ? connectToParent(status.session) : undefined;
    if (status.kind === 'failed') tellParent({ orrery: 'problem', text: t.say(status.text) });
  });
  run.start();
  renderEmbed(settings.locale, <EmbeddedRun run={run} />);
}
