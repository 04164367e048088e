import type enAssignments from './i18n/en/assignments.json';
import enCanvas from './i18n/en/canvas.json';
import enCaptions from './i18n/en/captions.json';
import type enCommand from './i18n/en/command.json';
import type enConnect from './i18n/en/connect.json';
import enCompare from './i18n/en/compare.json';
import type enLessonsIndex from './i18n/en/lessons-index.json';
import enDecision from './i18n/en/decision.json';
import type enEmbed from './i18n/en/embed.json';
import type enEvidence from './i18n/en/evidence.json';
import enFaults from './i18n/en/faults.json';
import type enFigure from './i18n/en/figure.json';
import type enGrading from './i18n/en/grading.json';
import type enForms from './i18n/en/forms.json';
import type enFormsScheduling from './i18n/en/forms-scheduling.json';
import type enFormsNode from './i18n/en/forms-node.json';
import type enFormsApi from './i18n/en/forms-api.json';
import type enFormsNetwork from './i18n/en/forms-network.json';
import type enFormsWorkloads from './i18n/en/forms-workloads.json';
import type enFormsExtensions from './i18n/en/forms-extensions.json';
import type enFormsControlPlane from './i18n/en/forms-control-plane.json';
import type enHandsOn from './i18n/en/hands-on.json';
import enInspector from './i18n/en/inspector.json';
import type enKeys from './i18n/en/keys.json';
import type enEditor from './i18n/en/editor.json';
import type enExportContents from './i18n/en/export-contents.json';
import type enUpload from './i18n/en/upload.json';
import type enExhibit from './i18n/en/exhibit.json';
import type enLabDebrief from './i18n/en/lab-debrief.json';
import type enLabHints from './i18n/en/lab-hints.json';
import type enLabIndex from './i18n/en/lab-index.json';
import type enLabPlayer from './i18n/en/lab-player.json';
import type enLessonAids from './i18n/en/lesson-aids.json';
import enLessons from './i18n/en/lessons.json';
import type enLabMaker from './i18n/en/lab-maker.json';
import type enLessonEditor from './i18n/en/lesson-editor.json';
import type enManifestStep from './i18n/en/manifest-step.json';
import type enAppStep from './i18n/en/app-step.json';
import type enObjectInspector from './i18n/en/object-inspector.json';
import type enObjects from './i18n/en/objects.json';
import type enPreview from './i18n/en/preview.json';
import type enMistakes from './i18n/en/mistakes.json';
import type enOutline from './i18n/en/outline.json';
import type enOutage from './i18n/en/outage.json';
import enPanels from './i18n/en/panels.json';
import type enGates from './i18n/en/gates.json';
import type enPlaylist from './i18n/en/playlist.json';
import type enPresenter from './i18n/en/presenter.json';
import type enClusterScene from './i18n/en/cluster-scene.json';
import type enPacket from './i18n/en/packet.json';
import type enReplay from './i18n/en/replay.json';
import type enReplayFault from './i18n/en/replay-fault.json';
import type enReplayNode from './i18n/en/replay-node.json';
import type enReplayRead from './i18n/en/replay-read.json';
import type enReplayCatalog from './i18n/en/replay-catalog.json';
import type enReplayStream from './i18n/en/replay-stream.json';
import type enReplayNoChange from './i18n/en/replay-no-change.json';
import type enReplayOutcome from './i18n/en/replay-outcome.json';
import type enReplayImages from './i18n/en/replay-images.json';
import type enReplayStored from './i18n/en/replay-stored.json';
import type enRunLink from './i18n/en/run-link.json';
import type enScene from './i18n/en/scene.json';
import type enReason from './i18n/en/reason.json';
import type enRaft from './i18n/en/raft.json';
import type enWebhookScene from './i18n/en/webhook-scene.json';
import type enSearch from './i18n/en/search.json';
import enShare from './i18n/en/share.json';
import enShell from './i18n/en/shell.json';
import type enSimplified from './i18n/en/simplified.json';
import type enSite from './i18n/en/site.json';
import type enSnapshot from './i18n/en/snapshot.json';
import type enStage from './i18n/en/stage.json';
import type enState from './i18n/en/state.json';
import enStorage from './i18n/en/storage.json';
import enStory from './i18n/en/story.json';
import type enEntrance from './i18n/en/entrance.json';
import type enExport from './i18n/en/export.json';
import type enTables from './i18n/en/tables.json';
import type enBrowser from './i18n/en/browser.json';
import type enNotices from './i18n/en/notices.json';
import enTerminal from './i18n/en/terminal.json';
import type enTerminalPanel from './i18n/en/terminal-panel.json';
import enTerms from './i18n/en/terms.json';
import enTraffic from './i18n/en/traffic.json';
import enTransport from './i18n/en/transport.json';
import enGlossaryEntries from './i18n/en/glossary-entries.json';
import type enXrayFrame from './i18n/en/xray-frame.json';
import type enXrayKubelet from './i18n/en/xray-kubelet.json';
import type enXrayApiserver from './i18n/en/xray-apiserver.json';
import type enXrayControllers from './i18n/en/xray-controllers.json';
import type enXray from './i18n/en/xray.json';
import type enXrayEtcd from './i18n/en/xray-etcd.json';

export type Locale = 'en' | 'zh-CN';

/** Each add-on declares its English translation files here, by module augmentation. */
export interface AddonTexts {}

/**
 * Every code that has a template; any other code does not compile. The files that are imported as types only
 * are registered by a `texts.ts` next to the lazy view that needs them.
 */
export type TextCode =
  | { [File in keyof AddonTexts]: keyof AddonTexts[File] }[keyof AddonTexts]
  | keyof typeof enAssignments
  | keyof typeof enCanvas
  | keyof typeof enCaptions
  | keyof typeof enCommand
  | keyof typeof enCompare
  | keyof typeof enConnect
  | keyof typeof enLessonsIndex
  | keyof typeof enDecision
  | keyof typeof enEmbed
  | keyof typeof enEntrance
  | keyof typeof enEvidence
  | keyof typeof enFaults
  | keyof typeof enFigure
  | keyof typeof enGrading
  | keyof typeof enForms
  | keyof typeof enFormsScheduling
  | keyof typeof enFormsNode
  | keyof typeof enFormsApi
  | keyof typeof enFormsNetwork
  | keyof typeof enFormsWorkloads
  | keyof typeof enFormsExtensions
  | keyof typeof enFormsControlPlane
  | (keyof typeof enManifestStep | keyof typeof enAppStep)
  | keyof typeof enHandsOn
  | keyof typeof enInspector
  | keyof typeof enKeys
  | keyof typeof enEditor
  | keyof typeof enExportContents
  | keyof typeof enUpload
  | keyof typeof enExhibit
  | keyof typeof enLabDebrief
  | keyof typeof enLabHints
  | keyof typeof enLabIndex
  | keyof typeof enLabPlayer
  | keyof typeof enLessonAids
  | keyof typeof enLessons
  | keyof typeof enLabMaker
  | keyof typeof enLessonEditor
  | keyof typeof enObjectInspector
  | keyof typeof enObjects
  | keyof typeof enPreview
  | keyof typeof enMistakes
  | keyof typeof enOutline
  | keyof typeof enOutage
  | keyof typeof enPanels
  | keyof typeof enGates
  | keyof typeof enPlaylist
  | keyof typeof enPresenter
  | keyof typeof enClusterScene
  | keyof typeof enPacket
  | keyof typeof enReplay
  | keyof typeof enReplayFault
  | keyof typeof enReplayNode
  | keyof typeof enReplayRead
  | keyof typeof enReplayCatalog
  | keyof typeof enReplayStream
  | keyof typeof enReplayNoChange
  | keyof typeof enReplayOutcome
  | keyof typeof enReplayImages
  | keyof typeof enReplayStored
  | keyof typeof enRunLink
  | keyof typeof enScene
  | keyof typeof enReason
  | keyof typeof enRaft
  | keyof typeof enWebhookScene
  | keyof typeof enSearch
  | keyof typeof enShare
  | keyof typeof enShell
  | keyof typeof enSimplified
  | keyof typeof enSite
  | keyof typeof enSnapshot
  | keyof typeof enStage
  | keyof typeof enState
  | keyof typeof enStorage
  | keyof typeof enStory
  | keyof typeof enExport
  | keyof typeof enTables
  | keyof typeof enBrowser
  | keyof typeof enNotices
  | keyof typeof enTerminal
  | keyof typeof enTerminalPanel
  | keyof typeof enTerms
  | keyof typeof enTraffic
  | keyof typeof enTransport
  | keyof typeof enGlossaryEntries
  | keyof typeof enXrayFrame
  | keyof typeof enXrayKubelet
  | keyof typeof enXrayApiserver
  | keyof typeof enXrayControllers
  | keyof typeof enXray
  | keyof typeof enXrayEtcd;

type Catalog = Readonly<Record<string, string>>;

/** English, one file an area; areas never share a code. */
export const english: Readonly<Record<string, Catalog>> = {
  canvas: enCanvas,
  captions: enCaptions,
  compare: enCompare,
  decision: enDecision,
  faults: enFaults,
  inspector: enInspector,
  lessons: enLessons,
  panels: enPanels,
  share: enShare,
  shell: enShell,
  storage: enStorage,
  story: enStory,
  terminal: enTerminal,
  terms: enTerms,
  traffic: enTraffic,
  transport: enTransport,
  'glossary-entries': enGlossaryEntries,
};

/** All templates of a language. */
export function mergeCatalogs(areas: Readonly<Record<string, Catalog>>): ReadonlyMap<string, string> {
  return new Map(Object.values(areas).flatMap((area) => Object.entries(area)));
}

/** Languages that are here. English always is, since it stands in for what another lacks. */
const catalogs = new Map<Locale, ReadonlyMap<string, string>>([['en', mergeCatalogs(english)]]);

/** Whether the language can be spoken at once. */
export function isCatalogLoaded(locale: Locale): boolean {
  return catalogs.has(locale);
}

/** Fetches a language: nobody loads one that is not read. */
export async function loadCatalog(locale: Locale): Promise<void> {
  if (isCatalogLoaded(locale)) return;
  const { chinese } = await import('./catalog-zh-cn.ts');
  catalogs.set(locale, mergeCatalogs(chinese));
}

/** Texts that came with what they belong to, such as a lesson. */
const learnt: Readonly<Record<Locale, Map<string, string>>> = { en: new Map(), 'zh-CN': new Map() };

export function registerText(locale: Locale, code: string, template: string): void {
  learnt[locale].set(code, template);
}

/** Adds texts that are no part of the page: nobody loads them before they are needed. */
export function registerTexts(locale: Locale, texts: Readonly<Record<string, string>>): void {
  for (const [code, template] of Object.entries(texts)) registerText(locale, code, template);
}

/** The same texts in every language. */
export type Translations = Readonly<Record<Locale, Catalog>>;

export function registerTranslations(texts: Translations): void {
  registerTexts('en', texts.en);
  registerTexts('zh-CN', texts['zh-CN']);
}

/** The template of a code; English stands in for a missing one. */
export function templateOf(code: string, locale: Locale): string | undefined {
  return (
    catalogs.get(locale)?.get(code) ??
    learnt[locale].get(code) ??
    catalogs.get('en')?.get(code) ??
    learnt.en.get(code)
  );
}

/** A text that is also shown without markup keeps its backticks under this second code. */
export const markedCode = (code: string): string => `${code}#marked`;
