// For each prediction question, the words that would give its answer away. They
// must not appear in text that is visible before the reader answers: titles,
// sentences above the question, the heading of its simulated run, and the first
// paragraph below that run.
export const GIVE_AWAY: Readonly<Record<string, RegExp>> = {
  'first-of-all': /\b(?:stor|writ|record|databas)\w*/i,
  'no-scheduler': /\bPending\b|\bwaits there\b|\bsilence\b|\bcomplains\b/,
  'whole-in-the-morning':
    /\bstarted again\b|\breplace\w*|\bstays gone\b|\bthree are asked\b/,
  'how-many-databases': /\b(?:three|3) databases\b|\bown (?:data|volume)\b/i,
  'who-finds-localhost': /\bone `?localhost\b|\bnext door\b|\brefused\b/,
  'two-strangers': /\banonymous\b|\bfails there\b/i,
  'deployment-over-quota': /\blater request\b|\bcounts Pods\b|FailedCreate/,
  'number-of-the-new': /\bone counter\b|\bwhole (?:store|cluster)\b|\bhighe/,
  'read-the-past': /\bcompact\w*|\bminutes after\b|\bstays? readable\b/i,
  'asked-for-three': /\bsix\b|\btwice\b|\bcounted none\b|\bsecond time\b/,
  'after-the-label':
    /\bfour Pods\b|\bcreates one\b|\blets it go\b|\bcounts two\b/,
  'stay-after-the-rush': /\bfive minutes\b|\b5 min|\blast five\b/,
  'told-to-leave': /\bsays no\b|\bmay refuse\b|\basks again\b/,
  'old-ones-left': /\bnever became\b|\bat least three\b|\bbrake\b|\bfourth\b/,
  'after-ten-minutes':
    /\bProgressing=False\b|\bno deed\b|\bundo\b|\bmessage and no\b/,
  'which-of-four': /\breplaced?\b|\bequal copies\b|\bnever a second\b/,
  'ledger-returns': /\bstruck off\b|\bis free\b|\bdeleted by force\b/,
  'back-after-the-deletes': /\btwo new\b|\bcatch(?:es)? up\b|\bfinds one\b/,
  'when-group-travels': /\bended\b|\bfinished\b|\bbetween the delete\b/,
  'emptiest': /\bnode-1 (?:wins|gets)\b|\bhalf of the\b|\bloses?\b/,
  'whole-machine':
    /\b(?:empty|whole) machines\b|\bin one piece\b|\bonly (?:one|the)\b/,
  'late-pod': /\bwoken\b|\bat once\b|\bhints?\b|\bsafety net\b/,
  'one-place': /\bhigher\b[^.]*\bfirst\b|\bold(?:est|er)\b/,
  'who-leaves': /\btwo (?:of|tours|Pods)\b|\bthe tours took\b|\bleast harm\b/i,
  'room-elsewhere':
    /\bbinds nobody\b|\bfits first\b|\bno reservation\b|\ball the same\b/,
  'second-container': /\bone after the other\b|\bwaits for\b|\bin order\b/i,
  'no-room': /\bFailed\b|\bOutOfcpu\b|\brefuse\w*/i,
  'where-it-runs': /\bon both\b|\bOCI\b|\bany (?:runtime|node)\b|Container`/i,
  'who-objects': /FailedCreatePodSandBox|\brefus\w+|\bits own handlers\b/i,
  'starts-in-five-minutes':
    /\b(?:six|6) (?:times|starts)\b|\b(?:40|80) s\b|\bthe waits\b/,
  'who-is-restarted': /\b(?:liveness|readiness)/i,
  'time-from-the-signal': /\b10 s\b|\bpart of the grace\b|\bspen[dt]s?\b/,
  'ledgers-after-force':
    /\btwice\b|\btwo programs\b|\bruns? on\b(?! node-)|\bold program\b/,
  'writes-of-an-idle-node':
    /\bevery \d+ s\b|\b5 minutes\b|\bseldom\b|\bevery mark\b/,
  'who-is-not-well': /\bUnknown\b|\bunreachable\b|\bnobody minds\b/,
  'errors-stop': /\b[45]\d(?:\.\d+)? ?s\b|\bfifty\b|\bUnknown\b/i,
  'three-again': /\b3\d\d(?:\.\d+)? ?s\b|\bsix minutes\b|\b5\.\d min\b/i,
  'taint-in-the-dark': /\btaken (?:off|back)\b|\bdo nothing\b|\btakes off\b/i,
  'without-kube-proxy': /\bhas no part\b|\bplugin answers\b|\bno translation\b/,
  'wrong-range': /\bown node\b|\bit passes\b|\bno object shows\b/i,
  'first-one-lost': /\boutlives?\b|\bgrow old\b|\bkernel\b/,
  'who-loses-none': /\bcloses that gap\b|\bdoes not wait\b|\bits signal\b/,
  'questions-for-one-name': /\beight\b|\bsearch list\b|\bAAAA\b/i,
  'without-names': /\bkeeps none\b|\bneed no server\b|\bas soon as\b/,
  'one-member-left': /\bstays? open\b|\bno write\b|\bmajority\b|\bquorum\b/,
  'two-of-four': /\bno better\b|\bneed three\b|\bsteps? down\b|\btwo pairs\b/,
  'manager-gone': /\b1[357] s\b|\bstands? still\b|\btakes? over\b/,
  'after-the-thaw': /\bboth (?:work|create)\b|\bsurplus\b|\bworks on\b/,
  'crashed-or-sold':
    /\b(?:two|six) minutes\b|\bsooner\b|\borphans?\b|\bis deleted\b/,
  'provider-away': /\bnode port\b|\bpending\b|\basks no provider\b/,
  'second-writer': /\blost\b|\b42\b|\boverwrit\w+/,
  'line-deleted': /\bwhole object\b|\breplicas: 1\b|\boverwrit\w+/,
  'born-in-the-gap': /\bno trace\b|\b410\b|\bonly recent\b|\bnever hear/,
  'passes-after-the-storm':
    /\bonce more\b|\bin it once\b|\bnot added again\b/,
};
