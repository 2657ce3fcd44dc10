"""Whose acts each answer of a route and each field of a session's view shows, and who may see them.

An answer is named by its model or, if it is a file or a stream, by its handler. A field is listed
with all who may see some of it. Chair and minute-taker also count as leaders of their session.
"""

from dataclasses import dataclass

EVERYBODY = "guest hall member leader administrator officer peer service"


@dataclass(frozen=True)
class Shown:
    acts: str
    readers: str
    answers: str
    own_only: str = ""  # the route admits them too, and its handler leaves out the others' acts
    pushed: str = ""  # fields of `SessionView`


SHOWN = (
    Shown(
        "nobody's, or those of the demo's invented people",
        EVERYBODY,
        """Addressees Alarms AppOffer AuditKey BackgroundJobs BodyCreated BoxKey CallableRoomSystems
        Cell Cells DemoChanges DemoPeople DemoScript DemoTour DemoVerdict DeviceChallenge
        DocumentNumbers Done DueSummaries FleetHealth Formats Installation KindProposed
        ManagedBodies OwnBodies PasskeyAloneQuestion PasskeyAloneRule Peer PeerCard Peers
        PetitionTopics PreparedScore RecordingSpace RegisterCells RegisteredRoomSystems Reporting
        RulesInForce SessionConfirming SsoRedirect StoreChecked TreeChanged UnmatchedBodies
        WordsOffered archive.show_verifier demo.download_copy onboarding.download_template
        ops.healthz ops.metrics ops.readyz ops.readyz_app server.openapi""",
        pushed="""adjourned_until cell_name chat_allowed closed_at committee ends_itself_at final
        id kind media_down minutes_agreed minutes_hash mode needs_pairing now opened_at stage
        starts_at title trouble upper_committee_connected was_server_down witnessed witnessed_seq
        head wording""",
    ),
    Shown(
        "the caller's own, and what was addressed to them",
        EVERYBODY,
        """Ack AppDeviceState Approvals CatchUp CommitteeOpinions DeviceCertificate
        DeviceTestRoom Enclosure EnrolmentCode EnrolmentOffer FactorStep Factors IdleState
        ImportedDraft ImportedItemText LinkPreview LinkSignIn LinkedStatement Me MediaToken
        MemberHome MyReview MyTasks NewRecovery NoticeFile Notices OfflineSummonses OpenedNotice
        OwnEnrolments OwnOpinions OwnRecords OwnStatements PasskeyQuestion PointReadings Preview
        PrivacyNotice PrivacyNotices Recoveries RecoveryCodes RecoveryProgress RoomPairing
        RoomSystemCredentials Sessions SignIns SigningQuestion SsoLink SsoSignedIn
        TelephoneAccess TelephoneCode TotpSecret VisitLink privacy.download_own_data""",
        pushed="""device_certified factor_fresh_until may me my_counter my_keys my_last_ballot
        my_mutes my_roles next reminded_at""",
    ),
    Shown(
        "names, the floor and the paper that is shown, while a guest or a hall is admitted",
        "guest hall member leader administrator officer",
        "GuestPage GuestScreen HallPicture PaperText Projection RoomDevice live.relay",
        pushed="all_muted chair current_item floor recess recorder shown shown_at",
    ),
    Shown(
        "attendance, the agenda, votes and conclusions, as the meeting room's projector shows them",
        "hall member leader",
        "",
        pushed="""chair_asked_until chair_away_since conclusion contributions documents drafts
        end_reason guest_people guests items leaderless motion motions people planned_secretary
        item_text queue quorum secretary sites spoke_on_item telephones work""",
    ),
    Shown(
        "the room's code, notes of what was said, and what the minutes still lack",
        "chair minute-taker",
        "",
        own_only="member",
        pushed="check missed_sound notes room_code unexcused",
    ),
    Shown(
        "papers and signed resolutions, to those for whom they are meant",
        "member leader administrator officer",
        """Document LibraryPaper LibraryPapers SignedDocuments SpokenPassages
        convening.download_document convening.file_response convening.page_response
        convening.passage_sound convening.show_page""",
    ),
    Shown(
        "what is said, reported and decided before the whole session",
        "member leader",
        """BoxBallots BoxStatus ChainView DraftTextShown DuesReading MatterOffers MissedWords
        PairedRooms PreparedItemText ReviewedTasks SessionView live.live live.show_sheet
        transcription.live_captions""",
        pushed="chat minutes_draft",
    ),
    Shown(
        "who read a session's record, without the words of searches",
        "member leader peer",
        "ReadingRecord SessionAccess",
    ),
    Shown(
        "replies to the summons, comments on a draft, rehearsals and unheard speech",
        "leader",
        "Absences LateSpeech LatestRehearsal PreparedDrafts SessionDetail",
        own_only="member",
    ),
    Shown(
        "opinions, dues, tasks, assessments, records and read marks of a cell's members",
        "leader",
        """Absentees Authorisation Authorisations Card CellAccess CellCalendar CellEnrolment
        CellInvitations CellTasks DraftSources DuesYear EligibilityView GuestInvitations
        GuestLink HandedAssessment MemberRecord MonthView NoticeNotShown Opinions PartyGroups
        RosterChanges SecretaryHandover SentNotices YearReview YearSummary
        review.download_summary""",
    ),
    Shown(
        "minutes, reports and transcripts",
        "leader officer",
        """IssuedDocuments SessionWords SignedAll exports.read_report issuing.read_issued
        issuing.show_draft transcription.play_utterance_at_the_desk""",
        own_only="member",
        pushed="delivery",
    ),
    Shown(
        "passages of the records that the caller may read",
        "leader officer",
        "SearchHits SpeechHits",
        own_only="member administrator",
    ),
    Shown(
        "the whole record of a session: attendance, open ballots, recording, correspondence",
        "leader officer peer",
        """Archived AttendanceChart Chapters Dossier Films HandedRecording LeadersAnswers
        ReceivedResolutions Recording RecordingCopy ReportedPapers RoundSummary TallySheets Threads
        Verdict archive.download_dossier archive.download_filing_package
        archive.download_transfer_list committee.download exports.export_session films.read_film
        films.read_provenance portal.export_dossier portal.read_document portal.read_received
        portal.read_recording_file portal.read_reported_attachment portal.read_version
        portal.show_reported_page recordings.read_file""",
    ),
    Shown(
        "members' confirmations, disputes, devices and opinions to the committee; cells' figures",
        "officer",
        """BodyMonth Calendars CellBoard CellEnrolments CellRegister CommitteeNotices DeskTasks
        EarlierMonths EnrolmentCards Exchange FirstMonth FirstMonths History NoticeAtCells
        OpenRecoveries OpenedOpinion OpinionTasks ShownCells SummaryDraft Witnesses desk.export_cell
        desk.export_period exchange.download_received monthly_summaries.read_draft
        monthly_summaries.read_summary portal.board_socket""",
    ),
    Shown(
        "the roster, invitations and ways back in",
        "leader administrator",
        """Invitation LatestList Member MemberEffects Members Recovery RecoveryFacts
        Reset WaitingBrowser onboarding.download_findings""",
    ),
    Shown(
        "who asked to keep, destroy or read a record, and who decided",
        "leader administrator officer",
        "Disposal Grants Keeping",
    ),
    Shown(
        "sign-ins, changes of access, and the words of searches",
        "administrator",
        """BodyDetail FirstSteps Followers InvitationProgress InvitationsMade Keepings
        ReaderRecord Resets RestoreReview SecurityLogPage SecurityLogStatus Staff StaffAdded
        onboarding.download_absent onboarding.download_cards security_log.export""",
    ),
    Shown("officers who read unusually much", "administrator peer", "UnusualReadings"),
    Shown(
        "what two paired installations hold for each other",
        "peer",
        """BallotsHeld BoxCount ComparisonAnswer Countersignature Departures Deposited
        DestructionCertificate DestructionRecord DispatchesThere EnrolledMembers FirstAnswers
        HeldRecording HeldSinceBackup Holdings MonthsRevocations NewAccessHeads OfficesHeld
        PeerRecording PiecesHeld RecordingsWanted ReportReceipt ReportStatus
        RevocationDigests RosterHeld RostersHeld SecurityLogHeads
        SummaryReceipt TreeAnswer TrusteeSignature TrusteeStatus WantedFiles committee.return_file
        committee.return_recording_file recordings.peer_evidence recordings.peer_recording_file""",
    ),
    Shown(
        "sound and calls, to the installation's own processes",
        "service",
        """RecorderJobs ScribeJobs room_systems.serve_call room_systems.serve_control
        telephone.serve_telephone transcription.read_audio_segment""",
    ),
)
