"""The screens of each feature, on a demo that has held one session and convened the next."""

from dataclasses import dataclass

from tests.e2e.demo_gallery import ADMINISTRATOR, MEMBER, NOBODY, OFFICER, SECRETARY

UPPER_ADMINISTRATOR = "phong"
ABSENTEE = "tam"
MOTION = "ưu tiên kinh phí đóng góp cho đường ống nước"
POINT = "Mỗi đảng viên góp 500.000 đồng"
SESSION = "Sinh hoạt thường kỳ tháng"
PAPER = "Dự toán đường ống nước"
CELL = "Chi bộ bản Nà Lúa"


@dataclass(frozen=True)
class Press:
    button: str


@dataclass(frozen=True)
class Fill:
    label: str
    text: str


# A path, then in their order the texts that must be seen and what is done. The texts must hold on
# any date, and whichever other screens were opened before.
type Visit = tuple[str, *tuple[str | Press | Fill, ...]]

# By the features whose parts they show, and by person.
VISITS: dict[tuple[str, ...], dict[str, list[Visit]]] = {
    ("accounts",): {
        NOBODY: [
            ("/dang-nhap", "Số điện thoại", "Tôi không vào được"),
            ("/khong-vao-duoc", "Gọi bí thư, rồi đọc mã này", "Dùng được đến"),
        ],
        MEMBER: [("/quy-dinh", "Bộ quy định vn-chibo-", "Phiếu kín bỏ trên máy được giữ")],
        ADMINISTRATOR: [
            ("/quan-tri?phan=cells", "20 chính thức, 2 dự bị", Press("Thêm chi bộ"), "Tên chi bộ"),
            ("/quan-tri?phan=staff", "0900 000 131", Press("Thêm cán bộ"), "Họ và tên"),
            ("/quan-tri?phan=resets", "Không có đề nghị nào."),
            ("/quan-tri/quy-dinh", "được đăng nhập chỉ bằng mở khóa máy?", "In dự thảo"),
            ("/quan-tri/nhat-ky?phan=readings", "Cán bộ cấp trên xem hồ sơ của chi bộ"),
            ("/de-nghi", "Không còn đề nghị nào đang chờ."),
        ],
        UPPER_ADMINISTRATOR: [
            ("/quan-tri/cap-uy", "Chi bộ trực thuộc", CELL),
            ("/quan-tri/ket-noi?phan=followers", CELL, "Chưa giao: mọi cán bộ cấp trên theo dõi"),
        ],
    },
    ("home", "accounts", "notebook"): {
        MEMBER: [
            ("/", SESSION, "Vào họp", "Chương trình và 2 tài liệu", "Những gì được ghi lại"),
            ("/tai-khoan", "Lường Thị Sen, 0900 000 104", "Tải dữ liệu của tôi", "Bỏ cách này"),
        ],
        SECRETARY: [("/", "Đã triệu tập 22 đồng chí", "chưa trả lời", "Chia sẻ qua Zalo")],
    },
    ("demo",): {
        NOBODY: [("/trinh-dien", "Chủ trì buổi họp", "Vào vai chủ trì", "Lò Văn Chung, bí thư")],
    },
    ("guide",): {
        NOBODY: [
            ("/huong-dan", "Hướng dẫn cho đảng viên", "Trước buổi họp", "In trang này"),
            ("/huong-dan/bi-thu", "Bí thư: việc của một tháng"),
        ],
    },
    ("documents",): {
        MEMBER: [("/phien/{convened}/tai-lieu/{paper}", "9 trên 10 nhiệm vụ")],
        SECRETARY: [
            ("/van-ban", "Chưa có văn bản nào."),
            ("/van-ban/tai-lieu", PAPER, "1 trang"),
            ("/van-ban/so", "Số 02-BB/CB", Fill("Biên bản", "23"), "Số 24-BB/CB"),
            ("/phien/{held}/van-ban", "Biên bản số 01-BB/CB", "Chờ đồng chí Vi Thị Duyên ký"),
            ("/phien/{held}/ky", "Kính gửi: Đảng ủy xã Mường Tha", Press("Xem tiếp"), POINT),
        ],
    },
    ("meeting", "session"): {
        NOBODY: [("/phong-hop", "Mã ghép máy", "Ghép máy này")],
        ABSENTEE: [("/phien/{held}", MOTION, POINT, Press("Tôi đã đọc"), "Xác nhận với cấp trên")],
        MEMBER: [
            ("/phien/{held}", MOTION, "13/20 tán thành, cần 11", "Xác nhận với cấp trên"),
            ("/phien/{convened}", PAPER, "Tôi sẽ dự", "Dự thảo: mời đọc và góp ý"),
            ("/phien/{convened}/du-thao/{item}", POINT, "Sửa mương đầu bản", "Bản số 1"),
        ],
        SECRETARY: [
            ("/buoi-hop", "Sắp họp", "Cấp trên đã nhận báo cáo"),
            ("/buoi-hop/lich", "Thời hạn sau buổi họp", "cấp trên đã nhận báo cáo"),
            ("/buoi-hop/truc-tuyen", "14/22 đảng viên không họp tập trung được"),
            ("/buoi-hop/moi", "Tính cho tháng", "Bắt đầu lúc", "Thêm mục"),
            ("/phien/{convened}", "Chủ trì: Lò Văn Chung.", "/22 đã xem", "Thêm khách"),
            ("/phien/{convened}/chuan-bi/nghi-quyet/{item}", "Thêm điểm", "Phân công thực hiện"),
            ("/phien/{convened}/may-chieu", "Có mặt 0/20 đảng viên chính thức"),
        ],
        OFFICER: [("/cap-tren/lich", CELL, "cấp trên đã nhận báo cáo")],
    },
    ("meeting", "archive", "documents", "recordings", "verify"): {
        SECRETARY: [
            ("/phien/{held}", "Số 01-BB/CB", "Dự họp: 13/22", Press("Lưu trữ"), "Ít nhất 60 tháng"),
            ("/phien/{held}/cap-tren", "Họp quá ngắn", "Dự họp 13/22 = 59,09%", "Thấp nhất 13/20"),
            (
                "/phien/{held}/ban-ghi",
                "13/20, cần 11: thông qua",
                "Không có gì bị sửa sau khi đã ghi.",
                "Hà Thị Mến",
                "Dựng phim",
            ),
        ],
    },
    ("recordings", "oversight"): {
        MEMBER: [("/phien/{held}/truy-cap", "Nhật ký truy cập của cấp trên", "Điêu Chính Quyết")],
        SECRETARY: [("/phien/{held}/co-mat", "Thấp nhất 13/20", "Cà Văn Bình")],
        ADMINISTRATOR: [("/quan-tri/may-chu?phan=keeping", "Bản ghi được lưu ít nhất 60 tháng")],
        OFFICER: [
            (
                "/ho-so/{held}?phan=ban-ghi",
                "13/20 chính thức có mặt",
                Press("Mở bản ghi"),
                Press("Xét báo cáo của chi bộ"),
                "Từng người",
            ),
        ],
    },
    ("oversight", "archive", "session", "verify"): {
        OFFICER: [
            ("/ho-so/{held}", "Họp quá ngắn", "Nguyên vẹn", "0/13 đã xác nhận, cần 11"),
            ("/ho-so/{held}?phan=viec-khac", PAPER, POINT, "Giữ lại, không cho hủy"),
        ],
    },
    ("oversight",): {
        OFFICER: [
            ("/cap-tren", "13/22", "Họp quá ngắn", "Nguyên vẹn"),
            ("/cap-tren/chi-bo", CELL, "Danh sách cập nhật ngày"),
            ("/cap-tren/chi-bo/{cell}", "22 đồng chí chưa đăng ký máy", SESSION),
            ("/cap-tren/chi-bo/{cell}?phan=dang-vien", "Bí thư: Lò Văn Chung", "Lường Thị Sen"),
            ("/cap-tren/chi-bo/{cell}?phan=so-lieu", "gần nhất 59%"),
            ("/cap-tren/chi-bo/{cell}/dang-ky-may", "22 chưa đăng ký", "Hiện mã QR"),
            ("/cap-tren/thang-dau/{cell}", "Đã xong 0/22", "Buổi thường kỳ họp ít nhất bao lâu?"),
            ("/cap-tren/hop-thu", "Không có thư nào chờ xử lý."),
            ("/cap-tren/so-lieu?ky={year}", "13/22", "Tải bảng Excel"),
            ("/cap-tren/tong-hop?thang={month}", "59%", "Đã họp và báo cáo"),
            ("/cap-tren/tong-hop/{body}/cells?thang={month}", "dự họp 13/22"),
            ("/cap-tren/bao-cao/{body}?thang={month}", "Số 01-BC/ĐU", "Ký báo cáo"),
        ],
    },
    ("notebook", "oversight"): {
        NOBODY: [("/gop-y", "Hỏi, góp ý với cấp trên", "Nhận liên kết")],
        SECRETARY: [("/thong-bao/cap-tren", "Cho phép chi bộ họp trực tuyến", "chữ ký khớp")],
        OFFICER: [("/cap-tren/y-kien", "Không có ý kiến nào chờ trả lời.", "Viết thông báo")],
    },
    ("notebook",): {
        MEMBER: [
            ("/ho-so-cua-toi", "sen@example.vn", "Có mặt 1 trên 1 buổi."),
            ("/tu-kiem-diem", "Chi bộ chưa mở đợt kiểm điểm."),
            ("/y-kien", "Câu hỏi hoặc ý kiến gửi bí thư", "Gửi thẳng cấp trên"),
        ],
        SECRETARY: [
            ("/hop-thu", "Bắt đầu họp thử"),
            ("/tong-ket?nam={year}", "Mở đợt kiểm điểm", "buổi họp đã bế mạc"),
            ("/dang-vien", "0900 000 114", Press("Thêm đồng chí"), "Họ và tên"),
            ("/dang-vien/{member}", "sen@example.vn", Press("Sửa thông tin"), "Ngày vào Đảng"),
            ("/dang-vien/ban-giao", "Bí thư hiện nay: đồng chí Lò Văn Chung.", "Sửa mương đầu bản"),
            ("/dang-vien/to-dang", "Chi bộ chưa chia tổ đảng.", "Thêm tổ"),
            ("/dang-phi", "0/22 đã đóng", "Cà Văn Bình"),
            ("/cong-viec", "Sửa mương đầu bản", "Đồng chí Cà Văn Bình, hạn"),
            ("/thong-bao/gui", "Chưa có thông báo nào.", "Viết thông báo"),
            ("/phien/{convened}/xin-vang", "20/20 đảng viên chính thức có thể dự, cần 11."),
            ("/phien/{convened}/cham-diem", "Chuẩn bị nội dung", "Lưu điểm dự kiến"),
        ],
    },
    ("federation",): {
        ADMINISTRATOR: [("/quan-tri/ket-noi", "Đảng ủy xã Mường Tha", "Mã đối chiếu bên kia")],
        UPPER_ADMINISTRATOR: [
            ("/quan-tri/ket-noi", "Máy chủ báo cáo lên đây", CELL, "Tạo mã ghép")
        ],
    },
    ("ops", "archive"): {
        ADMINISTRATOR: [
            (
                "/quan-tri/may-chu",
                "Cơ sở dữ liệu",
                "Việc máy chủ tự làm",
                "Có hồ sơ của 1 buổi họp",
            ),
        ],
    },
    ("ops",): {
        SECRETARY: [
            ("/dang-vien/nhap", "Chọn tệp", "Tải tệp mẫu"),
            ("/dang-vien/vao-duoc", "Cần 11, còn thiếu 11", "Cà Văn Bình"),
        ],
        ADMINISTRATOR: [
            ("/quan-tri?phan=list", "Một bảng tính có các đảng bộ", "Tải tệp mẫu"),
            ("/quan-tri?phan=invitations", "23 trong 23 người đã vào", "22/22 đã vào"),
            ("/quan-tri/nhat-ky", "Đinh Thị Vân", "Tải bảng tính"),
            ("/quan-tri/may-chu?phan=restore", "chưa khôi phục từ bản sao lưu lần nào"),
            ("/quan-tri/may-chu?phan=rooms", "Chưa có thiết bị nào.", "Đăng ký thiết bị"),
        ],
    },
    ("search",): {
        SECRETARY: [
            ("/tim-kiem", Fill("Từ cần tìm", "ong nuoc"), Press("Tìm"), SESSION),
            ("/tim-kiem", Fill("Từ cần tìm", "bich ngo"), Press("Tìm"), "Trần Thị Bích Ngọc"),
        ],
        OFFICER: [("/tim-kiem", Fill("Từ cần tìm", "Sen"), Press("Tìm"), "Lường Thị Sen")],
    },
}
