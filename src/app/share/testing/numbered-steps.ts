/** The steps that `lesson@N` counts. Only added to: people have these numbers on their slides. */
export const NUMBERED_STEPS: Readonly<Record<string, string>> = {
  'a-draw-in-etcd':
    'who-leads-next how-many-votes crash-it silence elected three-again slow-wire both-stand a-draw next-round who-leads-now it-writes-again',
  'an-ingress-and-nobody':
    'why-does-nobody-open a-door-on-paper what-do-they-get refused somebody-is-missing it-runs pages-at-last without-the-paper nobody-knows-it written-again paper-and-porter',
  'an-outside-name':
    'how-often two-who-know a-visitor how-many-names first no-such-name second third fourth found with-a-dot at-once without-dns nobody-left no-names the-ladder',
  'answer-lost':
    'who-is-right a-shop people-come do-they-arrive lose-the-answers in-vain its-log who-comes-new no-connection whole-again twice',
  'api-server-dies':
    'do-the-apps-die two-run how-many-run-on switch-it-off it-is-gone no-answer two-or-four it-is-back the-only-way-in',
  'between-you-and-etcd':
    'what-stands-between it-gets-through more-than-you-wrote a-strict-rule two-mistakes name-first proper-name then-the-rule how-many-stored rule-is-off gate-by-gate',
  canary:
    'who-tries-it-first two-versions all-to-the-old how-many-of-a-hundred a-tenth counted go-on more back still-there small-steps',
  'control-plane-dead-shop-sells':
    'does-the-shop-close three-serve people-come is-any-lost all-three-machines still-sold a-node-too nobody-takes-it-out how-many-serve power-again nothing-changes',
  'created-but-not-there':
    'who-says-no a-limit will-it-be-taken created refused only-two where-it-stands who-refused more-room it-is-allowed ask-the-replicaset',
  'default-denied':
    'who-may-come a-shop its-address from-elsewhere no-walls close-the-door the-agent-writes silence customers-may the-customer-again and-the-stranger still-outside only-what-is-named',
  'drain-and-budget':
    'may-they-just-go one-each the-budget will-it-go closed refused asks-again make-room may-go empty who-said-no open-it-again',
  'etcd-loses-members':
    'how-many-may-go with-two-left one-goes two-are-left one-is-stored one-runs another-goes no-majority what-of-the-first they-are-back more-than-half',
  'first-pod':
    'from-command-to-running asked written who-starts-it node-chosen noticed image runs now-break-it no-such-image who-chose-the-node that-is-it',
  'fits-nowhere':
    'when-is-full filled where-does-it-go no-place it-says-why make-room there-is-room and-the-third it-waits-now full-is-what-was-asked',
  'four-are-no-safer':
    'is-four-safer with-two-left two-go half-is-left refused with-one-more three-of-four as-with-three',
  'how-everyone-knows':
    'who-told-them asked-once how-often it-is-told so-are-all break-the-line from-where-it-was your-change heard-again who-tells a-copy-for-everyone',
  'how-the-scheduler-chooses':
    'which-node two-are-there your-guess from-inside chosen without-it it-is-off nobody-chooses and-this-one it-is-back that-is-how',
  'image-pull-back-off':
    'who-waits-for-what shop-runs a-new-version it-is-asked-for there-is-none who-tries-again it-waits asked-again how-many-serve the-reason put-right',
  'is-docker-gone':
    'is-docker-gone one-on-each same-call translated all-end-in-runc built-with-docker who-lives-on restart-dockerd two-ended only-one-way-is-gone',
  'it-comes-back':
    'who-brings-it-back three-asked three-run how-many-then marked replaced it-runs who-made-it stop-who-counts it-is-off nobody-counts it-counts-again',
  'job-fails':
    'how-long-does-it-try asked-for first-failed how-many-in-all second-try second-failed third-try given-up one-that-works complete what-is-left a-job-ends',
  'just-a-client':
    'has-it-power a-page-in-a-pod two-pods a-token signed-in click-delete refused take-it-away page-is-gone who-refused only-the-page',
  'kube-proxy-stopped':
    'does-the-traffic-stop two-serve people-come is-any-lost switch-it-off still-served new-pods in-vain how-many-get-requests it-is-back rules-grow-old',
  'let-in-not-drawn-in':
    'how-do-they-get-there before closed-to-others where-does-it-go it-went a-label-draws only-the-wish not-let-in everybody-out put-out open-again both',
  'logs-the-other-way':
    'who-calls-whom one-each this-one the-usual-way who-asks-the-kubelet turned-round the-lines a-command-too nobody-there it-is-silent refused does-it-run one-exception',
  'many-api-servers':
    'what-is-lost one-address does-it-answer one-dies clients-go-on four-run no-address nobody-gets-in how-many-run all-back state-is-elsewhere',
  'monitor-without-targets':
    'how-does-it-know shop-and-monitor operator-writes it-comes will-it-be-refused two-letters nobody-complains three-minutes still-quiet how-many-now right-again four-gates',
  'more-important':
    'may-it-push three-ranks who-has-to-go no-room it-is-ended place-is-kept it-runs next-in-line one-more shop-goes-too and-a-third equals-do-not-push room-again',
  'more-people-more-pods':
    'who-sees-the-load one-pod people-come somebody-looks who-writes-the-number more-pods they-run take-its-eyes it-sees-nothing what-becomes-of-them a-loop-over-numbers',
  'name-of-another-namespace':
    'why-not-for-me a-bakery two-who-ask the-baker-finds-it and-the-visitor ask-the-same another-name a-bad-address with-its-namespace how-many-names three-ends',
  'node-unplugged':
    'when-is-it-missed one-each pull-the-plug nobody-knows not-ready when-is-it-replaced given-up replaced it-runs how-many-known power-again it-stays-there',
  'node-unplugged-traffic':
    'how-long-in-vain one-each people-come when-does-it-end pull-the-plug still-sent-there in-vain taken-out all-answered how-many-serve quiet the-new-one two-clocks-run',
  'one-deployment-three-clusters':
    'who-starts-them only-a-template whose-scheduler a-policy-divides each-runs-its-own lose-one thirty-seconds made-anew-elsewhere what-runs-in-east east-is-back plain-objects',
  'one-long-connection':
    'where-are-the-others one-serves a-connection-is-kept how-many-get-requests four-are-ready still-one cut-it torn again-one and-now a-new-one-each-time spread-them-yourself',
  'one-on-every-node':
    'who-sees-to-it no-number three-are-made who-places-them each-has-one-place all-run closed the-one-there end-it where-is-the-new-one a-new-one there-all-the-same open-again',
  'one-scheduler-works':
    'why-not-placed-twice one-places-it a-lease how-long crash-it nobody-sees-it two-waits taken-over is-one-enough the-last-one one-is-enough',
  'ping-a-service':
    'why-does-it-not-answer a-shop a-visitor an-address a-page how-many-pings silence one-pod a-pod-answers who-has-it close-it nobody-there the-same-silence refused ask-its-port',
  'power-on':
    'why-not-yet all-off refused enough-now still-refused it-reads no-pods no-node nobody-starts-them they-run pending-without-node one-after-the-other',
  'readiness-takes-a-pod-out':
    'who-keeps-them-away three-serve people-come this-one how-many-get-requests lose-the-page one-in-three not-ready it-is-forgotten left-alone how-often-restarted with-a-livenessprobe the-next-one started-anew out-or-anew',
  'restart-or-replace':
    'who-mends-what three-run same-or-new it-has-ended runs-again it-waits-now third-start the-whole-pod a-new-pod how-often-restarted begins-at-zero two-levels',
  'rolling-update':
    'without-a-gap three-old how-many-old second-set one-more one-may-go all-new a-bad-one it-stops-there how-many-serve back-again',
  'rolling-update-loses-requests':
    'does-anybody-notice three-serve people-come is-any-lost a-new-version two-messages too-early how-many-run in-vain all-new a-pause-before-the-end',
  'static-pods':
    'who-starts-it six-pods does-it-stop only-a-mirror now-the-process it-is-back who-started-it these-are-the-files one-letter it-is-ended it-does-not-start nobody-to-ask ask-the-machine its-last-words put-right it-answers-again from-a-file',
  'two-probes':
    'who-notices both-well how-many-restart not-ready killed started-anew a-wrong-question for-nothing still-ill which-one',
  'typo-in-a-selector':
    'why-does-nobody-answer three-behind-one people-come will-it-be-refused two-letters nobody-complains an-empty-list refused nobody-gets-in which-pod-refused back-again look-at-the-list',
  'watch-from-the-past':
    'what-was-missed every-write-counts old-versions-stay after-a-minute cut-off it-hears-nothing changes-meanwhile only-what-it-missed the-old-store away-for-longer forgotten refused and-now everything-anew as-long-as-it-remembers',
  'what-a-container-is':
    'what-is-it for-node-3 pause-first unpacked a-folder a-process it-listens how-many-kernels without-pause end-the-pause sandbox-lost another-address only-a-process',
  'what-stays-the-same':
    'what-is-kept the-first one-by-one who-comes-then first-it-ends same-name same-disk pull-the-plug who-was-there marked how-many-now still-two it-is-back',
  'when-a-write-is-safe':
    'when-is-it-safe sent-to-all on-disk-first two-have-it must-all-have-it cut-the-wire one-is-deaf stored-without-it who-can-lead only-the-whole-log nothing-was-lost',
  'when-changes-arrive':
    'when-does-it-see-it two-ways-in is-it-restarted seven-is-stored the-file-follows and-the-variable it-says take-it-away it-is-gone the-new-one-waits a-secret-too start-anew',
  'where-logs-live':
    'where-is-its-log it-talks also-sent on-its-node after-it-is-gone gone nobody-to-ask still-found lose-a-member one-less the-copy-answers which-copies logs-that-stay',
  'which-pods-are-mine':
    'how-does-it-know three-with-a-label how-many-run-then let-go one-is-missing four-run give-it-back one-too-many your-own taken-and-deleted only-the-label',
  'who-are-you-may-you':
    'who-or-may something-to-see an-account a-token does-she-see-pods forbidden a-role now-she-may away-with-her it-is-gone a-name-is-left unauthorized same-name-again an-account-again not-the-same two-gates',
  'who-may-write':
    'who-wins both-read ann-writes ben-writes refused once-more refused-again who-refused ben-reads-again read-then-write',
  'who-talks-to-whom':
    'who-may-talk asked who-writes-it-down only-one-writes controllers-ask scheduler-asks kubelet-hears on-its-own-machine both-run without-memory it-is-alone nothing-is-written how-many-run wires-are-back all-meet-there',
  'who-wakes-you':
    'who-calls-whom it-asks lose-a-node no-answer when-does-it-ring it-rings back-again who-pushes pull-and-wait',
  'why-three-objects':
    'why-three you-write-one the-second the-third they-run how-many-sets one-for-the-new new-ones-run take-the-middle-out written-again three-again back-to-the-old whose-pods one-job-each',
  'admission-webhooks':
    'extra-container server configuration review patch two-containers stop-webhook webhook-gone is-it-created rejected ignore how-many-containers admitted one-container trade-off',
  'affinity-and-topology-spread':
    'where-replicas-run zones node-affinity anti-affinity fourth-replica no-fourth-node spread-constraint how-many-on-node-3 three-per-zone block-a-zone cordoned scale-to-eight skew-limit required-or-preferred',
  'cronjob-schedule':
    'on-a-schedule created who-owns-the-pod first-job first-run how-many-kept history slow-down how-many-at-once overlap forbid-it how-many-now skipped summary',
  'custom-resources':
    'your-own-kind unknown-kind definition schema rejected how-many-pods stored only-data operator what-remains uninstall all-gone reinstalled data-and-behavior',
  'etcd-v2-and-v3':
    'why-replaced does-v3-resume disconnect watch-stops window-fills v2-forgets reconnects must-it-list by-time-not-count',
  finalizers:
    'why-terminating claim-in-use is-it-deleted only-marked two-fields release-the-claim finalizer-removed no-controller namespace-stuck does-force-help force-fails remove-it namespace-gone find-the-controller',
  'gateway-api':
    'intro gateway-class gateway will-it-attach not-accepted route allow-routes accepted loaded split which-rule header-match most-specific summary',
  'helm-releases':
    'what-helm-does rendered applied running recorded upgrade upgraded superseded how-many-revisions rolled-back third-revision does-it-return still-deployed only-a-client',
  'how-kubectl-works':
    'intro kubeconfig discovery resources which-method request response controllers switch-namespace context-changed not-found still-there found switch-back summary',
  'init-and-sidecar-containers':
    'which-order three-containers how-many-run init-runs sidecar-starts app-starts shared-volume shared-network stop-sidecar sidecar-restarts init-again sidecar-stops-last init-fails summary',
  'kube-proxy-modes':
    'intro three-modes find-the-service pick-a-pod which-nodes add-services longer-list iptables-at-scale ipvs nftables where-to-switch summary',
  'persistent-volumes':
    'where-data-lives the-claim the-class claim-status waits-for-a-pod provisioned mounted written data-survives another-node tied-to-a-node delete-the-claim reclaimed claim-owns-the-data',
  'pod-network':
    'intro ranges sandbox connected second-node which-source routed access-log cut-the-link link-down timed-out how-many-ready looks-healthy summary',
  'pods-are-not-rebalanced':
    'do-pods-move two-nodes how-many-move still-empty empty-queues count-matches immutable delete-one replaced who-created-it replace-all rolled-out spread-again scheduled-once',
  'port-and-target-port':
    'intro listening two-ports translated without-target-port omit-it defaulted refused any-endpoints wrong-port fix-it fixed works-again summary',
  'requests-limits-oomkilled':
    'too-much-memory request-and-limit above-request request-is-no-cap requests-add-up above-limit exceed-limit oom-killed crash-loop fill-node memory-pressure evicted after-eviction summary',
  'security-contexts':
    'which-user root-by-default require-non-root refused choose-a-user permission-denied unprivileged-image lock-the-root cannot-write writable-volume group-owns-volume drop-capabilities any-restarts summary',
  'service-types':
    'intro two-pods cluster-ip from-inside node-port node-without-pod any-node load-balancer three-ways-in still-a-node-port through-the-balancer lose-a-node still-reachable summary',
  'write-a-controller':
    'how-little-code loaded queued reads creates running does-it-return owner-queued same-code running-again crash-it crashed missed how-many-replicas restarted updates scaled in-go',
  'write-a-scheduler-plugin':
    'what-if setup loaded where-web scored chosen the-filter where-api filtered second-best add-a-bug the-bug failed fixed the-cost in-go',
};
